/** Deactivates or reactivates a person. */

import { Alert, List, Stack, Text } from '@mantine/core';
import type { PersonOverview } from '@perennial/client/client';
import { allRecordTypes } from '@perennial/features/record-types';
import { setupMessages } from '@perennial/messages/platform/setup';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Failed } from '../../../parts/state.tsx';
import { RotateKey } from '../key/index.ts';
import { handoverQuery } from './queries.ts';

const HandOver = ({ id }: { id: string }) => {
  const t = useT();
  const s = useMessages(setupMessages);
  if (!useMe().can('person.manage')) return null;
  return (
    <DialogButton
      label={s('duties.handOver')}
      form={{
        fields: [
          { kind: 'entry', of: 'people', name: 'to', label: s('duties.successor') },
          { kind: 'line', name: 'reason', label: t('common.reason') },
        ],
        bodyOf: (values) => given(values, 'to', 'reason'),
      }}
      send={(body) => postForm('/v1/people/{id}/handover', { params: { id }, body })}
      changes={[]}
    />
  );
};

/** What depends on this person alone. It does not block a deactivation, which may be urgent. */
export const Duties = ({ id }: { id: string }) => {
  const s = useMessages(setupMessages);
  const nameOf = useNameOf();
  const locale = useLocale();
  const { data, error } = useQuery(handoverQuery(id));
  if (error) return <Failed error={error} />;
  if (!data?.items.length) return null;
  return (
    <Alert color="orange" role="note" title={s('duties.title')}>
      <List size="sm">
        {data.items.map(({ code, subject }) => {
          const [kind, key = ''] = subject.split('/');
          const label = allRecordTypes.find(([, type]) => type.name === kind)?.[1].labels[locale].singular;
          const name =
            kind === 'groups' || kind === 'people' || kind === 'sites'
              ? (nameOf(kind, key) ?? key)
              : [label, key].filter(Boolean).join(' ');
          return <List.Item key={subject}>{s(`duties.${code}`, { name })}</List.Item>;
        })}
      </List>
      <HandOver id={id} />
    </Alert>
  );
};

/** `Duties` shows the query's error. */
const OwnKeys = ({ id }: { id: string }) => {
  const s = useMessages(setupMessages);
  const keys = useQuery(handoverQuery(id)).data?.keys ?? [];
  // It stays after the last key is rotated, because its dialog shows the new secret.
  const [hadKeys, setHadKeys] = useState(false);
  if (keys.length > 0 && !hadKeys) setHadKeys(true);
  if (!hadKeys) return null;
  return (
    <Alert color="orange" role="note" title={s('person.keys')}>
      <Stack gap="xs" align="flex-start">
        <List size="sm">
          {keys.map((key) => (
            <List.Item key={key.id}>{key.name}</List.Item>
          ))}
        </List>
        <Text size="sm">{s('person.keysHint')}</Text>
        <RotateKey keys={keys.filter(({ person }) => person !== id)} />
      </Stack>
    </Alert>
  );
};

export const Activation = ({ person: { id, name, status } }: { person: PersonOverview }) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const action = status === 'deactivated' ? 'reactivate' : 'deactivate';
  return (
    <DialogButton
      label={s(`person.${action}`)}
      intro={
        <Stack gap="sm">
          <Text size="sm">{s(`person.${action}Hint`, { name })}</Text>
          {action === 'deactivate' ? <Duties id={id} /> : null}
          {action === 'deactivate' ? <OwnKeys id={id} /> : null}
        </Stack>
      }
      form={{
        fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
        bodyOf: (values) => given(values, 'reason'),
      }}
      send={(body) => postForm(`/v1/people/{id}/${action}`, { params: { id }, body })}
      changes={[]}
    />
  );
};
