/** Addresses that are told of events: entered with a secret that is shown once, which can be changed. */
import { Badge, Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { ask } from '../../api/http.ts';
import { DataTable } from '../../parts/data-table.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { given } from '../../parts/form/fields.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { type Webhook, webhooksQuery } from '../admin/queries.ts';
import { adminWords } from '../admin/words.ts';
import { useMe } from '../identity/me.ts';
import { Secret } from '../key/tab.tsx';
import { useNameOf } from '../register/directory.ts';

const said = words({
  add: ['新增 Webhook', 'New webhook'],
  id: ['编号', 'Id'],
  none: ['没有 Webhook', 'No webhooks'],
  how: [
    '新增后，每个事件都会签名后发送到该地址。',
    'Whatever you add is sent every event, signed with its own secret.',
  ],
  enable: ['启用', 'Enable'],
  disable: ['停用', 'Disable'],
  rotate: ['更换密钥', 'Change the secret'],
});

const changes = ['admin', 'webhooks'];

const Rotate = ({ webhook: { id } }: { webhook: Webhook }) => {
  const w = useWords(said);
  const words = useWords(adminWords);
  return (
    <DialogButton
      label={w.rotate}
      aria-label={`${w.rotate}: ${id}`}
      form={{
        fields: [{ kind: 'text', name: 'reason', label: words.reason }],
        bodyOf: (values) => given(values, 'reason'),
      }}
      send={(body, key) =>
        ask<{ secret: string }>('POST', `/v1/webhooks/${encodeURIComponent(id)}/rotate-secret`, { body, key })
      }
      answer={({ secret }) => <Secret secret={secret} />}
      changes={changes}
    />
  );
};

const Toggle = ({ webhook }: { webhook: Webhook }) => {
  const w = useWords(said);
  const words = useWords(adminWords);
  const label = webhook.active ? w.disable : w.enable;
  return (
    <DialogButton
      label={label}
      aria-label={`${label}: ${webhook.id}`}
      form={{
        fields: [{ kind: 'text', name: 'reason', label: words.reason }],
        bodyOf: (values) => ({ rows: [{ ...webhook, active: !webhook.active }], ...given(values, 'reason') }),
      }}
      send={(body) => ask('PUT', '/v1/registers/webhooks', { body })}
      changes={changes}
    />
  );
};

export const Webhooks = () => {
  const w = useWords(said);
  const words = useWords(adminWords);
  const nameOf = useNameOf();
  const { can } = useMe();
  const query = useQuery(webhooksQuery);
  return (
    <Stack>
      {can('register.write') ? (
        <Group>
          <DialogButton
            label={w.add}
            variant="filled"
            form={{
              fields: [
                { kind: 'line', name: 'id', label: w.id },
                { kind: 'line', name: 'url', label: words.address },
                { kind: 'entry', of: 'customers', name: 'customer', label: words.customer, optional: true },
                { kind: 'text', name: 'reason', label: words.reason },
              ],
              bodyOf: (values) => ({
                rows: [given(values, 'id', 'url', 'customer')],
                ...given(values, 'reason'),
              }),
            }}
            send={(body) =>
              ask<{ secrets?: Record<string, string> }>('PUT', '/v1/registers/webhooks', { body })
            }
            answer={({ secrets = {} }) => <Secret secret={Object.values(secrets).join('\n')} />}
            changes={changes}
          />
        </Group>
      ) : null}
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={w.none}
        how={w.how}
        columns={[
          [w.id, ({ id }) => id],
          [words.address, ({ url }) => url],
          [words.customer, ({ customer }) => nameOf('customers', customer)],
          [
            words.state,
            ({ active }) => (
              <Badge size="sm" variant="light" color={active ? 'teal' : 'gray'} tt="none">
                {active ? words.active : words.inactive}
              </Badge>
            ),
          ],
          ...(can('webhook.manage')
            ? [
                [
                  words.actions,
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
