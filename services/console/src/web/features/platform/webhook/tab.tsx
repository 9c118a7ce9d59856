/** The list of webhooks. */

import { Badge, Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Secret } from '../../../parts/secret.tsx';
import { type Webhook, webhooksQuery } from './queries.ts';

const changes = ['admin', 'webhooks'];

const Rotate = ({ webhook: { id } }: { webhook: Webhook }) => {
  const t = useT();
  return (
    <DialogButton
      label={t('webhook.rotate')}
      aria-label={`${t('webhook.rotate')}: ${id}`}
      form={{
        fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
        bodyOf: (values) => given(values, 'reason'),
      }}
      send={(body, key) =>
        postForm('/v1/webhooks/{id}/rotate-secret', { params: { id }, body, idempotencyKey: key })
      }
      answer={({ secret }) => <Secret secret={secret} />}
      changes={changes}
    />
  );
};

const Toggle = ({ webhook }: { webhook: Webhook }) => {
  const t = useT();
  const label = webhook.active ? t('webhook.disable') : t('webhook.enable');
  return (
    <DialogButton
      label={label}
      aria-label={`${label}: ${webhook.id}`}
      form={{
        fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
        bodyOf: (values) => ({ rows: [{ ...webhook, active: !webhook.active }], ...given(values, 'reason') }),
      }}
      edits={`webhooks/${webhook.id}`}
      send={(body, _key, ifMatch) =>
        api.put('/v1/registers/{name}', { ifMatch, params: { name: 'webhooks' }, body })
      }
      changes={changes}
    />
  );
};

export const Webhooks = () => {
  const t = useT();
  const nameOf = useNameOf();
  const { can } = useMe();
  const query = useQuery(webhooksQuery);
  return (
    <Stack>
      {can('register.write') ? (
        <Group justify="flex-end">
          <DialogButton
            label={t('webhook.add')}
            variant="filled"
            form={{
              fields: [
                { kind: 'line', name: 'id', label: t('common.id') },
                { kind: 'line', name: 'url', sensitive: true, label: t('webhook.url') },
                {
                  kind: 'entry',
                  of: 'customers',
                  name: 'customer',
                  label: t('common.customer'),
                  optional: true,
                },
                { kind: 'text', name: 'reason', label: t('common.reason') },
              ],
              bodyOf: (values) => ({
                rows: [{ id: values.id?.trim() ?? '', ...given(values, 'url', 'customer') }],
                ...given(values, 'reason'),
              }),
            }}
            send={(body, _key, ifMatch) =>
              api.put('/v1/registers/{name}', { ifMatch, params: { name: 'webhooks' }, body })
            }
            answer={({ secrets = {} }) => <Secret secret={Object.values(secrets).join('\n')} />}
            changes={changes}
          />
        </Group>
      ) : null}
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={t('webhook.empty')}
        how={t('webhook.emptyHint')}
        columns={[
          [t('common.id'), ({ id }) => id],
          [t('webhook.url'), ({ url }) => url],
          [t('common.customer'), ({ customer }) => nameOf('customers', customer)],
          [
            t('common.state'),
            ({ active }) => (
              <Badge size="sm" variant="light" color={active ? 'teal' : 'gray'} tt="none">
                {active ? t('common.active') : t('common.inactive')}
              </Badge>
            ),
          ],
          ...(can('webhook.manage')
            ? [
                [
                  t('common.actions'),
                  (webhook: Webhook) => (
                    <Group gap="xs">
                      <Rotate webhook={webhook} />
                      <Toggle webhook={webhook} />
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
