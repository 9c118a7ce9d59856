/** Accounts and their roles. */

import { Badge, Group, Stack, Text } from '@mantine/core';
import type { Account } from '@perennial/client/client';
import { customerRoles, roles } from '@perennial/domain/scope/rules';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { api, postForm } from '../../api/client.ts';
import { useNameOf } from '../../api/directory.ts';
import { useMe } from '../../api/me.ts';
import { queries } from '../../api/reporting.ts';
import { useT } from '../../i18n/hooks.ts';
import { DataTable } from '../../parts/data-table.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { type Form, given, instantOf } from '../../parts/form/fields.ts';
import { Instant } from '../../parts/instant.tsx';

const accountsQuery = queryOptions({
  queryKey: ['admin', 'people'],
  queryFn: ({ signal }) => api.get('/v1/people', { signal }),
});

const changes = ['admin', 'people'];

const RoleBadges = ({ account: { person, roles: held } }: { account: Account }) => {
  const t = useT();
  const { can } = useMe();
  const revoke: Form = {
    fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
    bodyOf: (values) => given(values, 'reason'),
  };
  return (
    <Stack gap={4}>
      {held.map(({ id, role, expiresAt }) => (
        <Group key={id} gap="xs">
          <Badge size="sm" variant="light" tt="none">
            {t(`role.${role}`)}
          </Badge>
          <Instant at={expiresAt} />
          {can('person.manage') ? (
            <DialogButton
              size="compact-xs"
              label={t('people.revoke')}
              aria-label={`${t('people.revoke')}: ${person} ${t(`role.${role}`)}`}
              form={revoke}
              send={(body, key) =>
                postForm('/v1/people/{id}/roles/{grant}/revoke', {
                  params: { id: person, grant: id },
                  body,
                  idempotencyKey: key,
                })
              }
              changes={changes}
            />
          ) : null}
        </Group>
      ))}
    </Stack>
  );
};

const Grant = ({ account: { person, customer } }: { account: Account }) => {
  const t = useT();
  const fitting = roles.filter(
    (role) => customerRoles.some((one) => one === role) === (customer !== undefined),
  );
  return (
    <DialogButton
      label={t('people.grant')}
      aria-label={`${t('people.grant')}: ${person}`}
      form={{
        fields: [
          {
            kind: 'pick',
            name: 'role',
            label: t('common.role'),
            choices: fitting.map((role) => ({ value: role, label: t(`role.${role}`) })),
          },
          { kind: 'instant', name: 'expiresAt', label: t('common.expires') },
          { kind: 'text', name: 'reason', label: t('common.reason') },
        ],
        bodyOf: (values) => ({ ...given(values, 'role', 'reason'), expiresAt: instantOf(values.expiresAt) }),
      }}
      send={(body, key) =>
        postForm('/v1/people/{id}/roles', { params: { id: person }, body, idempotencyKey: key })
      }
      changes={changes}
    />
  );
};

/** The course that the roles lead, engineer, QA and customer owner require. */
const Training = ({ account: { person } }: { account: Account }) => {
  const t = useT();
  return (
    <DialogButton
      label={t('people.training')}
      aria-label={`${t('people.training')}: ${person}`}
      form={{
        fields: [
          { kind: 'instant', name: 'date', label: t('people.passedAt') },
          { kind: 'instant', name: 'expiresAt', label: t('common.expires') },
        ],
        bodyOf: ({ date, expiresAt }) => ({
          person,
          course: 'signing',
          version: '1',
          date: instantOf(date),
          expiresAt: instantOf(expiresAt),
        }),
      }}
      send={(body, key) => postForm('/v1/training', { body, idempotencyKey: key })}
      answer={() => <Text role="status">{t('people.trained')}</Text>}
      changes={changes}
    />
  );
};

/** Sends no reason, so the API refuses to overwrite an existing person. */
const AddPerson = () => {
  const t = useT();
  return (
    <DialogButton
      label={t('people.add')}
      form={{
        fields: [
          { kind: 'line', name: 'id', label: t('people.newId') },
          { kind: 'line', name: 'name', label: t('people.fullName') },
          { kind: 'line', name: 'email', label: t('common.email') },
          { kind: 'entry', of: 'customers', name: 'customer', label: t('common.customer'), optional: true },
        ],
        bodyOf: (values) => ({
          rows: [
            {
              id: values.id?.trim() ?? '',
              ...given(values, 'name', 'customer'),
              contacts: given(values, 'email'),
            },
          ],
        }),
      }}
      send={(body) => api.put('/v1/registers/{name}', { params: { name: 'people' }, body })}
      answer={() => <Text role="status">{t('people.added')}</Text>}
      changes={queries.tickets.directory.pathKey()}
    />
  );
};

export const People = () => {
  const t = useT();
  const nameOf = useNameOf();
  const { can } = useMe();
  const query = useQuery(accountsQuery);
  return (
    <Stack>
      {can('person.manage') ? (
        <Group>
          <AddPerson />
          <DialogButton
            label={t('people.invite')}
            variant="filled"
            form={{
              fields: [
                { kind: 'line', name: 'id', label: t('people.id') },
                { kind: 'line', name: 'email', label: t('people.inviteEmail'), optional: true },
                { kind: 'text', name: 'reason', label: t('common.reason') },
              ],
              bodyOf: ({ id = '', ...values }) => ({ id: id.trim(), rest: given(values, 'email', 'reason') }),
            }}
            send={({ id, rest }, key) =>
              postForm('/v1/people/{id}/invite', { params: { id }, body: rest, idempotencyKey: key })
            }
            changes={changes}
          />
        </Group>
      ) : null}
      <DataTable
        query={query}
        keyOf={({ account }) => account}
        none={t('people.empty')}
        columns={[
          [t('common.person'), ({ person }) => nameOf('people', person)],
          [t('common.email'), ({ email }) => email],
          [t('common.customer'), ({ customer }) => nameOf('customers', customer)],
          [t('people.roles'), (account) => <RoleBadges account={account} />],
          [
            t('common.state'),
            ({ lockedUntil }) => (
              <Badge
                size="sm"
                color={lockedUntil ? 'red' : 'teal'}
                variant="light"
                tt="none"
                miw="max-content"
              >
                {t(lockedUntil ? 'people.locked' : 'common.active')}
              </Badge>
            ),
          ],
          ...(can('person.manage')
            ? [
                [
                  t('common.actions'),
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
