/** Every notice with what became of it, newest first; one that was given up can be sent again. */
import { Badge, Group, Select, Stack, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { ask } from '../../api/http.ts';
import { DataTable } from '../../parts/data-table.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { given } from '../../parts/form/fields.ts';
import { Instant } from '../../parts/instant.tsx';
import { TextLink } from '../../parts/links.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { type Delivery, deliveriesQuery, deliveryStates, webhooksQuery } from '../admin/queries.ts';
import { adminWords } from '../admin/words.ts';
import { useMe } from '../identity/me.ts';

const said = words({
  queued: ['待发送', 'Queued'],
  sent: ['已发送', 'Sent'],
  parked: ['已放弃', 'Given up'],
  all: ['全部状态', 'Every state'],
  anyone: ['全部收件人', 'To anybody'],
  webhook: ['Webhook', 'Webhook'],
  ticket: ['工单编号，如 T-1001', 'Ticket, as T-1001'],
  at: ['时间', 'At'],
  about: ['关于', 'About'],
  to: ['收件人', 'To'],
  channel: ['渠道', 'Channel'],
  error: ['最后一次错误', 'Last error'],
  replay: ['重新发送', 'Send again'],
  replayAll: ['批量重发失败通知', 'Resend all failed'],
  none: ['没有投递记录', 'Nothing was sent'],
  next: ['更多', 'More'],
});

const colors = { queued: 'orange', sent: 'teal', parked: 'red' } as const satisfies Record<
  Delivery['state'],
  string
>;

const { useSearch, useNavigate } = getRouteApi('/admin');

const Replay = ({ delivery: { id } }: { delivery: Delivery }) => {
  const w = useWords(said);
  const words = useWords(adminWords);
  return (
    <DialogButton
      label={w.replay}
      aria-label={`${w.replay}: ${id}`}
      form={{
        fields: [{ kind: 'text', name: 'reason', label: words.reason }],
        bodyOf: (values) => given(values, 'reason'),
      }}
      send={(body) => ask('POST', `/v1/deliveries/${encodeURIComponent(id)}/replay`, { body })}
      changes={['admin', 'deliveries']}
    />
  );
};

export const Deliveries = () => {
  const w = useWords(said);
  const words = useWords(adminWords);
  const { can } = useMe();
  const search = useSearch();
  const navigate = useNavigate();
  const state = deliveryStates.find((one) => one === search.state);
  const { cursor, ticket, webhook } = search;
  const asked = {
    ...(state ? { state } : {}),
    ...(ticket ? { ticket } : {}),
    ...(webhook ? { webhook } : {}),
  };
  const query = useQuery(deliveriesQuery({ ...asked, ...(cursor ? { cursor } : {}) }));
  const webhooks = useQuery({ ...webhooksQuery, enabled: can('register.read') });
  /** The first page of what is asked now; an empty answer asks for any. */
  const narrow = (name: keyof typeof asked, chosen: string | null): void => {
    const { [name]: _, ...rest } = asked;
    void navigate({ search: { tab: 'deliveries', ...rest, ...(chosen ? { [name]: chosen } : {}) } });
  };
  return (
    <Stack>
      <Group>
        <Select
          size="xs"
          aria-label={words.state}
          placeholder={w.all}
          clearable
          value={state ?? null}
          data={deliveryStates.map((one) => ({ value: one, label: w[one] }))}
          onChange={(chosen) => narrow('state', chosen)}
        />
        <Select
          size="xs"
          aria-label={w.webhook}
          placeholder={w.anyone}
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
          aria-label={w.ticket}
          placeholder={w.ticket}
          defaultValue={ticket ?? ''}
          onKeyDown={({ key, currentTarget: { value } }) => {
            if (key === 'Enter') narrow('ticket', value.trim());
          }}
        />
        {can('delivery.replay') && query.data?.items.some((one) => one.state === 'parked') ? (
          <DialogButton
            label={w.replayAll}
            form={{
              fields: [{ kind: 'text', name: 'reason', label: words.reason }],
              bodyOf: (values) => ({ ticket, webhook, ...given(values, 'reason') }),
            }}
            send={(body) => ask('POST', '/v1/deliveries/replay', { body })}
            changes={['admin', 'deliveries']}
          />
        ) : null}
      </Group>
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={w.none}
        columns={[
          [w.at, ({ createdAt }) => <Instant at={createdAt} />],
          [w.about, ({ ticket, event }) => `${ticket} · ${event}`],
          [w.to, ({ recipient, address }) => (recipient === address ? address : `${recipient} · ${address}`)],
          [w.channel, ({ channel }) => channel],
          [
            words.state,
            ({ state: now, attempts }) => (
              <Badge size="sm" variant="light" color={colors[now]} tt="none">
                {w[now]}
                {attempts > 1 ? ` × ${attempts}` : ''}
              </Badge>
            ),
          ],
          [w.error, ({ lastError }) => lastError],
          ...(can('delivery.replay')
            ? [
                [
                  words.actions,
                  (delivery: Delivery) =>
                    delivery.state === 'parked' ? <Replay delivery={delivery} /> : null,
                ] as const,
              ]
            : []),
        ]}
      />
      {query.data?.nextCursor ? (
        <TextLink to="/admin" search={{ ...search, cursor: query.data.nextCursor }} size="sm">
          {w.next}
        </TextLink>
      ) : null}
    </Stack>
  );
};
