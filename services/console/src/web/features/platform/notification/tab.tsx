/** The list of deliveries. Failed ones can be resent. */

import { Badge, Group, Select, Stack, Text, TextInput } from '@mantine/core';
import type { Delivery, Query } from '@perennial/client/client';
import { pagingMessages } from '@perennial/messages/desk/paging';
import { deliveryEventName, recipientKindName } from '@perennial/messages/platform/notifications';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { webhooksQuery } from '../webhook/index.ts';

const deliveryStates = ['queued', 'sent', 'parked', 'held'] as const;

const useDeliveries = (query: Query<'get', '/v1/deliveries'>) =>
  usePagedList({
    queryKey: ['admin', 'deliveries', query],
    fetchPage: (position, signal) => api.get('/v1/deliveries', { query: { ...query, ...position }, signal }),
    refetchInterval: 10_000,
  });

const colors = { queued: 'orange', sent: 'teal', parked: 'red', held: 'gray' } as const satisfies Record<
  Delivery['state'],
  string
>;

const { useSearch, useNavigate } = getRouteApi('/admin');

const Replay = ({ delivery: { id } }: { delivery: Delivery }) => {
  const t = useT();
  return (
    <DialogButton
      label={t('delivery.resend')}
      aria-label={`${t('delivery.resend')}: ${id}`}
      form={{
        fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
        bodyOf: (values) => given(values, 'reason'),
      }}
      send={(body) => postForm('/v1/deliveries/{id}/replay', { params: { id }, body })}
      changes={['admin', 'deliveries']}
    />
  );
};

export const Deliveries = () => {
  const locale = useLocale();
  const names = useMessages(pagingMessages);

  const nameOf = useNameOf();
  const t = useT();
  const { can } = useMe();
  const search = useSearch();
  const navigate = useNavigate();
  const state = deliveryStates.find((one) => one === search.state);
  const { ticket, webhook } = search;
  const asked = {
    ...(state ? { state } : {}),
    ...(ticket ? { ticket } : {}),
    ...(webhook ? { webhook } : {}),
  };
  const query = useDeliveries(asked);
  const webhooks = useQuery({ ...webhooksQuery, enabled: can('register.read') });
  /** Sets or clears a filter. */
  const narrow = (name: keyof typeof asked, chosen: string | null): void => {
    const { [name]: _, ...rest } = asked;
    void navigate({ search: { tab: 'deliveries', ...rest, ...(chosen ? { [name]: chosen } : {}) } });
  };
  return (
    <Stack>
      <Group>
        <Select
          size="xs"
          aria-label={t('common.state')}
          placeholder={t('common.allStates')}
          clearable
          value={state ?? null}
          data={deliveryStates.map((one) => ({ value: one, label: t(`delivery.${one}`) }))}
          onChange={(chosen) => narrow('state', chosen)}
        />
        <Select
          size="xs"
          aria-label={t('delivery.webhook')}
          placeholder={t('delivery.allRecipients')}
          clearable
          value={webhook ?? null}
          data={[
            ...new Set([...(webhooks.data?.items ?? []).map(({ id }) => id), ...(webhook ? [webhook] : [])]),
          ]}
          onChange={(chosen) => narrow('webhook', chosen)}
        />
        <TextInput
          key={ticket}
          size="xs"
          w={200}
          aria-label={t('delivery.ticket')}
          placeholder={t('delivery.ticket')}
          defaultValue={ticket ?? ''}
          onKeyDown={({ key, currentTarget: { value } }) => {
            if (key === 'Enter') narrow('ticket', value.trim());
          }}
        />
        {can('delivery.replay') && query.data?.items.some((one) => one.state === 'parked') ? (
          <DialogButton
            label={t('delivery.resendAll')}
            form={{
              fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
              bodyOf: (values) => ({ ticket, webhook, ...given(values, 'reason') }),
            }}
            send={(body) => postForm('/v1/deliveries/replay', { body })}
            changes={['admin', 'deliveries']}
          />
        ) : null}
      </Group>
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={t('delivery.empty')}
        columns={[
          [
            t('common.time'),
            ({ createdAt }) => (
              <span data-whole>
                <Instant at={createdAt} />
              </span>
            ),
          ],
          [
            t('delivery.event'), // Only a record's number tells the reader something; the rest are internal ids.
            ({ ticket, event, payload }) => (
              <span title={payload.subject}>
                {[/^[A-Z]+-\d+/.exec(ticket)?.[0], deliveryEventName(locale, event)]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
            ),
          ],
          [
            t('delivery.recipient'),
            ({ recipient, address }) =>
              recipient === address ? (
                address
              ) : (
                <>
                  {recipientKindName(locale, recipient) ?? nameOf('people', recipient)}
                  <Text size="xs" c="dimmed">
                    {address}
                  </Text>
                </>
              ),
          ],
          [
            t('common.channel'),
            ({ channel, tried = [] }) =>
              [...tried, { channel }].map((one) => names(`paging.channel.${one.channel}`)).join(' → '),
          ],
          [
            t('common.state'),
            ({ state: now, attempts }) => (
              <Badge size="sm" variant="light" color={colors[now]} tt="none">
                {t(`delivery.${now}`)}
                {attempts > 1 ? ` × ${attempts}` : ''}
              </Badge>
            ),
          ],
          [t('delivery.lastError'), ({ lastError, tried }) => lastError ?? tried?.at(-1)?.error],
          ...(can('delivery.replay')
            ? [
                [
                  t('common.actions'),
                  (delivery: Delivery) =>
                    ['parked', 'held'].includes(delivery.state) ? <Replay delivery={delivery} /> : null,
                ] as const,
              ]
            : []),
        ]}
      />
    </Stack>
  );
};
