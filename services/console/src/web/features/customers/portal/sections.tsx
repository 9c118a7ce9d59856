import { Anchor, Group, Text } from '@mantine/core';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { queries } from '../../../api/reporting.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { When } from '../../../parts/instant.tsx';
import { PathLink, TextLink } from '../../../parts/links.tsx';
import { Note } from '../../../parts/note.tsx';
import { Truncated } from '../../../parts/paged-list.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { useFieldRequests } from '../../billing/field-work/index.ts';
import { StateBadge as TicketState, TurnBadge, useLiveTickets } from '../../desk/ticket/index.ts';
import { Incidents, StateBadge, useStatus } from '../../prevention/monitor/index.ts';
import { Rows, useInbox } from '../inbox/index.ts';

export const SystemStatus = () => {
  const s = useMessages(customerMessages);
  const { data, error } = useStatus();
  return (
    <Section title={s('portal.status')}>
      {error ? <Failed error={error} /> : null}
      {data?.items.length === 0 ? <Note>{s('portal.notMonitored')}</Note> : null}
      {data?.items.map(({ site, name, state, incidents }) => (
        <div key={site}>
          <Group justify="space-between" wrap="nowrap">
            <TextLink to="/prevention" search={{ tab: 'status' }} size="sm" c="inherit" translate="no">
              {name}
            </TextLink>
            <StateBadge state={state} />
          </Group>
          <Incidents incidents={incidents} />
        </div>
      ))}
    </Section>
  );
};

export const Waiting = () => {
  const s = useMessages(customerMessages);
  const { data, error } = useInbox({});
  // A consent has a card of its own, on which it can be given at once.
  const consents = useFieldRequests();
  const items = data?.items.filter(({ action }) => action !== 'attend' && action !== 'consent');
  return (
    <Section title={s('portal.waiting')}>
      {error ? <Failed error={error} /> : null}
      {consents}
      {items?.length ? <Rows items={items} /> : null}
      {items?.length === 0 && consents.length === 0 ? <Note>{s('portal.nothingWaits')}</Note> : null}
    </Section>
  );
};

type Event = { at: string; title: string; kindName: string; link: string };

const useComing = (): { events: Event[]; error: Error | undefined; isPending: boolean } => {
  const t = useT();
  const s = useMessages(customerMessages);
  const localized = useLocalized();
  const inbox = useInbox({});
  const status = useStatus();
  const notices = useQuery({
    queryKey: ['change-notices', 'coming'],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) =>
        api.get('/v1/change-notices', { query: { limit: 200, ...page }, signal }),
      ),
    }),
  });
  const visits = useQuery({
    queryKey: ['visits', 'coming'],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) =>
        api.get('/v1/visits', { query: { state: 'dispatched', ...page }, signal }),
      ),
    }),
  });
  const events: Event[] = [];
  for (const { action, dueAt: at, title, kindName, link } of inbox.data?.items ?? [])
    if (action === 'attend' && at) events.push({ at, title, kindName, link });
  for (const { name: title, nextMaintenance: next } of status.data?.items ?? [])
    if (next)
      events.push({
        at: next.from,
        title,
        kindName: s('portal.maintenance'),
        link: '/prevention?tab=status',
      });
  for (const { earliestStart: at, title, calledOffAt } of notices.data?.items ?? [])
    if (!calledOffAt && Date.parse(at) > Date.now())
      events.push({
        at,
        title: localized(title),
        kindName: s('portal.changeFrom'),
        link: '/changes?tab=notices',
      });
  for (const { id, plannedAt: at, purpose: title } of visits.data?.items ?? [])
    if (at) events.push({ at, title, kindName: t('page.visits'), link: `/visits/${id}` });
  const sources = [inbox, status, notices, visits];
  return {
    events: events.sort((a, b) => Date.parse(a.at) - Date.parse(b.at)),
    error: sources.flatMap(({ error }) => error ?? [])[0],
    isPending: sources.some(({ isPending }) => isPending),
  };
};

export const Coming = () => {
  const s = useMessages(customerMessages);
  const { events, error, isPending } = useComing();
  return (
    <Section title={s('portal.coming')}>
      {error ? <Failed error={error} /> : null}
      {events.length === 0 && !isPending && !error ? <Note>{s('portal.nothingComing')}</Note> : null}
      {events.map(({ at, title, kindName, link }) => (
        <div key={`${link} ${at} ${title}`} translate="no">
          <Anchor component={PathLink} path={link} size="sm" fw={500} c="inherit">
            {title}
          </Anchor>
          <Text size="xs" c="dimmed">
            <When at={at} /> · {kindName}
          </Text>
        </div>
      ))}
    </Section>
  );
};

export const OpenTickets = () => {
  const t = useT();
  useLiveTickets();
  const { data, error } = useQuery(queries.tickets.due.queryOptions());
  return (
    <Section title={t('portal.openTickets')}>
      {error ? <Failed error={error} /> : null}
      {data?.items.length === 0 ? <Note>{t('portal.emptyHint')}</Note> : null}
      {data?.items.map((ticket) => (
        <Group key={ticket.no} justify="space-between" wrap="nowrap">
          <TextLink
            to="/tickets/$no"
            params={{ no: ticket.no }}
            size="sm"
            c="inherit"
            style={{ overflowWrap: 'anywhere' }}
            translate="no"
            data-row
          >
            <Text span inherit c="dimmed">
              {ticket.no}
            </Text>{' '}
            {ticket.title}
            <Text span size="xs" c="dimmed" ml={6}>
              {ticket.requester}
            </Text>
          </TextLink>
          <Group flex="none" gap={4} maw="65%" justify="flex-end">
            <TurnBadge turn={ticket.turn} />
            <TicketState ticket={ticket} />
          </Group>
        </Group>
      ))}
      <Truncated list={data} />
    </Section>
  );
};
