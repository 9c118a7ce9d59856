/** Accounts with the roles of their persons: invited, granted for a time, revoked at once. */
import { Badge, Group, Stack, Text } from '@mantine/core';
import { customerRoles, roles } from '@perennial/domain/scope/rules';
import { useQuery } from '@tanstack/react-query';
import { ask } from '../../api/http.ts';
import { queries } from '../../api/reporting.ts';
import { DataTable } from '../../parts/data-table.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { type Form, given, instantOf } from '../../parts/form/fields.ts';
import { Instant } from '../../parts/instant.tsx';
import { useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { type Account, accountsQuery, type RoleGrant } from '../admin/queries.ts';
import { adminWords } from '../admin/words.ts';
import { useMe } from '../identity/me.ts';
import { useNameOf } from '../register/directory.ts';

const said = words({
  add: ['新增人员', 'Add a person'],
  added: ['已新增。请点击“邀请人员”为其开通账户。', 'Added. Use "Invite a person" to give them an account.'],
  trained: [
    '已登记。现在可以授予需要签署培训的角色。',
    'Recorded. Roles that require this training can now be granted.',
  ],
  newId: ['人员编号，如 li-wei', 'ID, e.g. li-wei'],
  fullName: ['姓名', 'Name'],
  training: ['登记签署培训', 'Record signing training'],
  passedAt: ['通过时间', 'Passed at'],
  invite: ['邀请人员', 'Invite a person'],
  grant: ['授予角色', 'Grant a role'],
  revoke: ['撤销', 'Revoke'],
  id: ['人员编号（见人员登记册）', 'Id of the person in the register'],
  address: ['邮箱；留空则用登记册中的地址', 'E-mail; empty: as in the register'],
});

const changes = ['admin', 'people'];
const path = (person: string): string => `/v1/people/${encodeURIComponent(person)}`;

const RoleBadges = ({ account: { person, roles: held } }: { account: Account }) => {
  const w = useWords(said);
  const words = useWords(adminWords);
  const nameOf = useNames();
  const { can } = useMe();
  const revoke: Form = {
    fields: [{ kind: 'text', name: 'reason', label: words.reason }],
    bodyOf: (values) => given(values, 'reason'),
  };
  return (
    <Stack gap={4}>
      {held.map(({ id, role, expiresAt }: RoleGrant) => (
        <Group key={id} gap="xs">
          <Badge size="sm" variant="light" tt="none">
            {nameOf('role', role)}
          </Badge>
          <Instant at={expiresAt} />
          {can('person.manage') ? (
            <DialogButton
              size="compact-xs"
              label={w.revoke}
              aria-label={`${w.revoke}: ${person} ${nameOf('role', role)}`}
              form={revoke}
              send={(body, key) => ask('POST', `${path(person)}/roles/${id}/revoke`, { body, key })}
              changes={changes}
            />
          ) : null}
        </Group>
      ))}
    </Stack>
  );
};

const Grant = ({ account: { person, customer } }: { account: Account }) => {
  const w = useWords(said);
  const words = useWords(adminWords);
  const nameOf = useNames();
  const fitting = roles.filter(
    (role) => customerRoles.some((one) => one === role) === (customer !== undefined),
  );
  return (
    <DialogButton
      label={w.grant}
      aria-label={`${w.grant}: ${person}`}
      form={{
        fields: [
          {
            kind: 'pick',
            name: 'role',
            label: words.role,
            choices: fitting.map((role) => ({ value: role, label: nameOf('role', role) })),
          },
          { kind: 'instant', name: 'expiresAt', label: words.until },
          { kind: 'text', name: 'reason', label: words.reason },
        ],
        bodyOf: (values) => ({ ...given(values, 'role', 'reason'), expiresAt: instantOf(values.expiresAt) }),
      }}
      send={(body, key) => ask('POST', `${path(person)}/roles`, { body, key })}
      changes={changes}
    />
  );
};

/** The course that the roles lead, engineer, QA and customer owner require. */
const Training = ({ account: { person } }: { account: Account }) => {
  const w = useWords(said);
  const words = useWords(adminWords);
  return (
    <DialogButton
      label={w.training}
      aria-label={`${w.training}: ${person}`}
      form={{
        fields: [
          { kind: 'instant', name: 'date', label: w.passedAt },
          { kind: 'instant', name: 'expiresAt', label: words.until },
        ],
        bodyOf: ({ date, expiresAt }) => ({
          person,
          course: 'signing',
          version: '1',
          date: instantOf(date),
          expiresAt: instantOf(expiresAt),
        }),
      }}
      send={(body, key) => ask('POST', '/v1/training', { body, key })}
      answer={() => <Text role="status">{w.trained}</Text>}
      changes={changes}
    />
  );
};

/** Sends no reason, so the API refuses to overwrite an existing person. */
const AddPerson = () => {
  const w = useWords(said);
  const words = useWords(adminWords);
  return (
    <DialogButton
      label={w.add}
      form={{
        fields: [
          { kind: 'line', name: 'id', label: w.newId },
          { kind: 'line', name: 'name', label: w.fullName },
          { kind: 'line', name: 'email', label: words.email },
          { kind: 'entry', of: 'customers', name: 'customer', label: words.customer, optional: true },
        ],
        bodyOf: (values) => ({
          rows: [{ ...given(values, 'id', 'name', 'customer'), contacts: given(values, 'email') }],
        }),
      }}
      send={(body) => ask('PUT', '/v1/registers/people', { body })}
      answer={() => <Text role="status">{w.added}</Text>}
      changes={queries.tickets.directory.pathKey()}
    />
  );
};

export const People = () => {
  const w = useWords(said);
  const words = useWords(adminWords);
  const nameOf = useNameOf();
  const { can } = useMe();
  const query = useQuery(accountsQuery);
  return (
    <Stack>
      {can('person.manage') ? (
        <Group>
          <AddPerson />
          <DialogButton
            label={w.invite}
            variant="filled"
            form={{
              fields: [
                { kind: 'line', name: 'id', label: w.id },
                { kind: 'line', name: 'email', label: w.address, optional: true },
                { kind: 'text', name: 'reason', label: words.reason },
              ],
              bodyOf: ({ id = '', ...values }) => ({ id: id.trim(), rest: given(values, 'email', 'reason') }),
            }}
            send={({ id, rest }, key) => ask('POST', `${path(id)}/invite`, { body: rest, key })}
            changes={changes}
          />
        </Group>
      ) : null}
      <DataTable
        query={query}
        keyOf={({ account }) => account}
        none={words.nobody}
        columns={[
          [words.person, ({ person }) => nameOf('people', person)],
          [words.email, ({ email }) => email],
          [words.customer, ({ customer }) => nameOf('customers', customer)],
          [words.roles, (account) => <RoleBadges account={account} />],
          [
            words.state,
            ({ lockedUntil }) =>
              lockedUntil ? (
                <Badge size="sm" color="red" variant="light" tt="none">
                  {words.locked}
                </Badge>
              ) : (
                words.active
              ),
          ],
          ...(can('person.manage')
            ? [
                [
                  words.actions,
                  (account: Account) => (
                    <Group gap="xs">
                      <Grant account={account} />
                      <Training account={account} />
                    </Group>
                  ),
                ] as const,
              ]
            : []),
        ]}
      />
    </Stack>
  );
};
