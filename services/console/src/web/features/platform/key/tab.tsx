/** The list of API keys. */

import { Badge, Group, Stack } from '@mantine/core';
import type { ApiKey } from '@perennial/client/client';
import { isCustomerRole, roles } from '@perennial/domain/scope/rules';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { api, postForm, reasonHeader } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { instantOf } from '../../../api/user-time.ts';
import { useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Secret } from '../../../parts/secret.tsx';
import { auditPeriodFields, auditPeriodIn } from './audit-period.ts';
import { RotateKey } from './rotate.tsx';

const keysQuery = queryOptions({
  queryKey: ['admin', 'keys'],
  queryFn: ({ signal }) => api.get('/v1/keys', { signal }),
});

const changes = ['admin', 'keys'];

const Revoke = ({ apiKey: { id, name } }: { apiKey: ApiKey }) => {
  const t = useT();
  return (
    <DialogButton
      label={t('apiKey.revoke')}
      aria-label={`${t('apiKey.revoke')}: ${name}`}
      form={{
        fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
        bodyOf: ({ reason = '' }) => ({ reason: reason.trim() }),
      }}
      send={({ reason }) => api.delete('/v1/keys/{id}', { params: { id }, headers: reasonHeader(reason) })}
      changes={changes}
    />
  );
};

const isRotatable = ({ revokedAt, expiresAt, feed, setup }: ApiKey): boolean =>
  !revokedAt && !feed && !setup && Date.parse(expiresAt) > Date.now();

export const Keys = () => {
  const t = useT();
  const nameOf = useNameOf();
  const query = useQuery(keysQuery);
  return (
    <Stack>
      <Group justify="flex-end">
        <RotateKey keys={query.data?.items.filter(isRotatable) ?? []} />
        <DialogButton
          label={t('apiKey.create')}
          variant="filled"
          form={{
            fields: [
              { kind: 'line', name: 'name', label: t('common.name') },
              {
                kind: 'pick',
                name: 'role',
                label: t('common.role'),
                choices: roles.map((role) => ({ value: role, label: t(`role.${role}`) })),
              },
              {
                kind: 'entry',
                of: 'customers',
                name: 'customer',
                label: t('common.customer'),
                when: ({ role }) => roles.some((one) => one === role && isCustomerRole(one)),
              },
              ...auditPeriodFields(t),
              { kind: 'entry', of: 'people', name: 'person', label: t('apiKey.actsAs'), optional: true },
              { kind: 'instant', name: 'expiresAt', label: t('common.expires') },
            ],
            bodyOf: (values) => ({
              ...given(values, 'name', 'role', 'customer', 'person'),
              ...auditPeriodIn(values),
              expiresAt: instantOf(values.expiresAt),
            }),
          }}
          send={(body, key) => postForm('/v1/keys', { body, idempotencyKey: key })}
          answer={({ secret }) => <Secret secret={secret} />}
          changes={changes}
        />
      </Group>
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={t('apiKey.empty')}
        columns={[
          [t('common.name'), ({ name }) => name],
          [t('common.role'), ({ role }) => t(`role.${role}`)],
          [t('common.customer'), ({ customer }) => nameOf('customers', customer)],
          [t('common.person'), ({ person }) => nameOf('people', person)],
          [t('apiKey.createdBy'), ({ createdBy }) => createdBy?.map((id) => nameOf('people', id)).join(', ')],
          [t('common.expires'), ({ expiresAt }) => <Instant at={expiresAt} />],
          [
            t('common.state'),
            ({ revokedAt }) => (
              <Badge size="sm" variant="light" color={revokedAt ? 'gray' : 'teal'} tt="none">
                {revokedAt ? t('common.inactive') : t('common.active')}
              </Badge>
            ),
          ],
          [t('common.actions'), (key) => (key.revokedAt ? null : <Revoke apiKey={key} />)],
        ]}
      />
    </Stack>
  );
};
