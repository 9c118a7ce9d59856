/** The signed-in user's sessions and password. */
import { Alert, Badge, Box, Button, Divider, Group, Stack, Text, Title } from '@mantine/core';
import { accountMessages } from '@perennial/messages/platform/account';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api, reasonHeader } from '../api/client.ts';
import { useMessages, useT } from '../i18n/hooks.ts';
import { Dialog } from '../parts/dialog.tsx';
import { FieldsForm } from '../parts/form/form.tsx';
import { useInstant } from '../parts/instant.tsx';
import { Failed, Loading } from '../parts/state.tsx';

const queryKey = ['sessions'];

// The first match counts, because a user agent also names the products that it imitates.
const browsers = {
  WeCom: /wxwork/,
  WeChat: /MicroMessenger/,
  Edge: /Edg/,
  Firefox: /Firefox|FxiOS/,
  Chrome: /Chrome|CriOS/,
  Safari: /Safari/,
};
const systems = {
  Android: /Android/,
  iOS: /iPhone|iPad/,
  Windows: /Windows/,
  macOS: /Mac OS/,
  Linux: /Linux/,
};

const deviceOf = (userAgent = ''): string =>
  [browsers, systems]
    .flatMap((known) => Object.entries(known).find(([, pattern]) => pattern.test(userAgent))?.[0] ?? [])
    .join(' · ');

const Sessions = () => {
  const a = useMessages(accountMessages);
  const instant = useInstant();
  const { data, error, refetch } = useQuery({
    queryKey,
    queryFn: ({ signal }) => api.get('/v1/sessions', { signal }),
    gcTime: 0,
  });
  const end = useMutation({
    mutationFn: (id: string) =>
      api.delete('/v1/sessions/{id}', { params: { id }, headers: reasonHeader(a('session.reason')) }),
    onSettled: () => refetch(),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const sessions = data.items.toSorted(
    (x, y) => Number(y.current) - Number(x.current) || y.seenAt.localeCompare(x.seenAt),
  );
  return (
    <Stack gap="xs">
      {sessions.map(({ id, userAgent, createdAt, seenAt, current }) => (
        <Group key={id} wrap="nowrap">
          <Box flex={1} id={id}>
            <Text size="sm" fw={500} translate="no">
              {deviceOf(userAgent) || a('session.other')}
            </Text>
            <Text size="xs" c="dimmed">
              {a('session.times', { since: instant(createdAt), seen: instant(seenAt) })}
            </Text>
          </Box>
          {current ? (
            <Badge variant="light" color="teal">
              {a('session.current')}
            </Badge>
          ) : (
            <Button
              size="xs"
              variant="default"
              aria-describedby={id}
              disabled={end.isPending}
              onClick={() => end.mutate(id)}
            >
              {a('session.end')}
            </Button>
          )}
        </Group>
      ))}
      {end.error ? <Failed error={end.error} /> : null}
    </Stack>
  );
};

const Password = () => {
  const a = useMessages(accountMessages);
  const client = useQueryClient();
  const [isChanged, setChanged] = useState(false);
  if (isChanged) return <Alert color="teal">{a('password.changed')}</Alert>;
  return (
    <FieldsForm
      form={{
        fields: [
          { kind: 'password', name: 'password', label: a('password.current') },
          { kind: 'secret', name: 'newPassword', label: a('password.new'), hint: a('password.hint') },
          { kind: 'secret', name: 'repeated', label: a('password.repeat') },
        ],
        bodyOf: (values) => values,
      }}
      button={a('password')}
      send={async ({ password = '', newPassword = '', repeated }) => {
        if (newPassword !== repeated) throw new Error(a('password.differ'));
        await api.post('/auth/password', { body: { password, newPassword } });
        await client.invalidateQueries({ queryKey });
      }}
      onDone={() => setChanged(true)}
    />
  );
};

export const AccountSecurity = ({ onClose }: { onClose: () => void }) => {
  const t = useT();
  const a = useMessages(accountMessages);
  return (
    <Dialog opened title={t('shell.security')} size="lg" onClose={onClose}>
      <Stack gap="sm">
        <Title order={3} size="h6">
          {a('sessions')}
        </Title>
        <Sessions />
        <Divider />
        <Title order={3} size="h6">
          {a('password')}
        </Title>
        <Password />
      </Stack>
    </Dialog>
  );
};
