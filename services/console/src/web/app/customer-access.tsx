/** Shows a customer's owner the API keys and account changes through which the vendor could act in their people's names. */
import { Group, Stack, Text, Title } from '@mantine/core';
import type { ApiKey } from '@perennial/client/client';
import { accountChangeMessages } from '@perennial/messages/platform/account-change';
import { useQuery } from '@tanstack/react-query';
import { api } from '../api/client.ts';
import { useLocale, useT } from '../i18n/hooks.ts';
import { Dialog } from '../parts/dialog.tsx';
import { DialogButton } from '../parts/form/dialog-button.tsx';
import { Instant } from '../parts/instant.tsx';
import { Failed } from '../parts/state.tsx';

const queryKey = ['customer-access'];

const Key = ({
  apiKey: { id, name, authorised },
  person,
}: {
  apiKey: ApiKey;
  person: string | undefined;
}) => {
  const [t, a] = [useT(), accountChangeMessages(useLocale())];
  return (
    <Group justify="space-between">
      <Text size="sm" translate="no">
        {[name, person].filter(Boolean).join(' · ')}
      </Text>
      <DialogButton
        label={a(authorised ? 'withdraw' : 'authorise')}
        intro={authorised ? null : <Text size="sm">{a('authoriseHint', { name: person ?? name })}</Text>}
        form={{
          fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
          bodyOf: ({ reason = '' }) => ({ authorised: !authorised, reason }),
        }}
        send={(body) => api.post('/v1/keys/{id}/authorisation', { params: { id }, body })}
        changes={queryKey}
      />
    </Group>
  );
};

export const CustomerAccess = ({ onClose }: { onClose: () => void }) => {
  const a = accountChangeMessages(useLocale());
  const { data, error } = useQuery({
    queryKey,
    queryFn: ({ signal }) => api.get('/v1/customer-access', { signal }),
  });
  const none = (
    <Text size="sm" c="dimmed">
      {a('none')}
    </Text>
  );
  return (
    <Dialog opened onClose={onClose} title={a('title')}>
      {error ? <Failed error={error} /> : null}
      {data ? (
        <Stack gap="xs">
          <Title order={3} size="h6">
            {a('keys')}
          </Title>
          {data.keys.length === 0 ? none : null}
          {data.keys.map((key) => (
            <Key key={key.id} apiKey={key} person={key.person && data.names[key.person]} />
          ))}
          <Title order={3} size="h6">
            {a('changes')}
          </Title>
          {data.accountChanges.length === 0 ? none : null}
          {data.accountChanges.map(({ person, kind, at }) => (
            <Text key={`${person} ${kind} ${at}`} size="sm">
              <Instant at={at} /> · {data.names[person]} · {a(kind)}
            </Text>
          ))}
        </Stack>
      ) : null}
    </Dialog>
  );
};
