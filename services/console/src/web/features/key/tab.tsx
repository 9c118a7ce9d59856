/** API keys: made with a role and an end, their secret shown once, revoked at once. */
import { Alert, Badge, Code, Group, Stack, Text } from '@mantine/core';
import { isCustomerRole, roles } from '@perennial/domain/scope/rules';
import { useQuery } from '@tanstack/react-query';
import { ask } from '../../api/http.ts';
import { DataTable } from '../../parts/data-table.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { given, instantOf } from '../../parts/form/fields.ts';
import { Instant } from '../../parts/instant.tsx';
import { useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { type Key, keysQuery } from '../admin/queries.ts';
import { adminWords } from '../admin/words.ts';
import { useNameOf } from '../register/directory.ts';

const said = words({
  create: ['新建密钥', 'New key'],
  revoke: ['撤销', 'Revoke'],
  none: ['没有密钥', 'No keys'],
  once: ['密钥仅显示这一次，请立即保存：', 'The key is shown this once. Keep it now:'],
  actsAs: ['代表人员（可选）', 'Acts as this person (optional)'],
});

const changes = ['admin', 'keys'];

export const Secret = ({ secret }: { secret: string }) => {
  const w = useWords(said);
  return (
    <Alert color="orange" role="status">
      <Text size="sm" mb="xs">
        {w.once}
      </Text>
      <Code block>{secret}</Code>
    </Alert>
  );
};

const Revoke = ({ apiKey: { id, name } }: { apiKey: Key }) => {
  const w = useWords(said);
  const words = useWords(adminWords);
  return (
    <DialogButton
      label={w.revoke}
      aria-label={`${w.revoke}: ${name}`}
      form={{
        fields: [{ kind: 'line', name: 'reason', label: words.reason }],
        bodyOf: ({ reason = '' }) => ({ reason: reason.trim() }),
      }}
      send={({ reason }) => ask('DELETE', `/v1/keys/${encodeURIComponent(id)}`, { reason })}
      changes={changes}
    />
  );
};

export const Keys = () => {
  const w = useWords(said);
  const words = useWords(adminWords);
  const nameOf = useNameOf();
  const named = useNames();
  const query = useQuery(keysQuery);
  return (
    <Stack>
      <Group>
        <DialogButton
          label={w.create}
          variant="filled"
          form={{
            fields: [
              { kind: 'line', name: 'name', label: words.name },
              {
                kind: 'pick',
                name: 'role',
                label: words.role,
                choices: roles.map((role) => ({ value: role, label: named('role', role) })),
              },
              {
                kind: 'entry',
                of: 'customers',
                name: 'customer',
                label: words.customer,
                when: ({ role }) => roles.some((one) => one === role && isCustomerRole(one)),
              },
              { kind: 'entry', of: 'people', name: 'person', label: w.actsAs, optional: true },
              { kind: 'instant', name: 'expiresAt', label: words.until },
            ],
            bodyOf: (values) => ({
              ...given(values, 'name', 'role', 'customer', 'person'),
              expiresAt: instantOf(values.expiresAt),
            }),
          }}
          send={(body, key) => ask<Key & { secret: string }>('POST', '/v1/keys', { body, key })}
          answer={({ secret }) => <Secret secret={secret} />}
          changes={changes}
        />
      </Group>
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={w.none}
        columns={[
          [words.name, ({ name }) => name],
          [words.role, ({ role }) => named('role', role)],
          [words.customer, ({ customer }) => nameOf('customers', customer)],
          [words.person, ({ person }) => nameOf('people', person)],
          [words.until, ({ expiresAt }) => <Instant at={expiresAt} />],
          [
            words.state,
            ({ revokedAt }) => (
              <Badge size="sm" variant="light" color={revokedAt ? 'gray' : 'teal'} tt="none">
                {revokedAt ? words.inactive : words.active}
              </Badge>
            ),
          ],
          [words.actions, (key) => (key.revokedAt ? null : <Revoke apiKey={key} />)],
        ]}
      />
    </Stack>
  );
};
