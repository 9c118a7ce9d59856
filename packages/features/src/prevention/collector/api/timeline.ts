import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import type { Locale } from '@perennial/messages/translate';
import type { IntakeDeps } from '../../../api-deps.ts';
import { siteHistory } from '../../../desk/ticket/queries/site-history.ts';
import { monitorScope } from '../../monitor/actions/results.ts';
import { monitorViews } from '../../monitor/api/index.ts';
import { collectorMessages } from '../messages.ts';

export const entryKinds = ['finding', 'monitor', 'opened', 'change', 'upgrade', 'migration', 'fix'] as const;

export type TimelineEntry = { at: number; kind: (typeof entryKinds)[number]; text: string; no?: string };

const recentChanges = { count: 3, ms: 30 * dayMs };
const maxOutages = 5;

/** What happened at the site around the ticket's opening and up to `until`, in no order. */
export const siteEvents = async (
  deps: IntakeDeps,
  scope: Scope,
  { ticket, site, until }: { ticket: TicketRecord; site: Site; until: number },
  locale: Locale,
): Promise<TimelineEntry[]> => {
  const { store } = deps;
  const { tenant, openedAt } = ticket;
  const t = collectorMessages(locale);
  const [monitors, outages, history] = await Promise.all([
    store.monitors.list(tenant, [site.id]),
    store.outages.within(tenant, [site.id], { from: openedAt - dayMs, to: until + dayMs }),
    siteHistory(store, scope, site.id, { before: until, limit: recentChanges.count }),
  ]);
  const monitorEntry = (id: string, state: 'down' | 'degraded' | 'up', at: number): TimelineEntry => {
    const name = monitors.find((one) => one.id === id)?.settings.name ?? id;
    return { at, kind: 'monitor', text: t(`monitor.${state}`, { name }) };
  };
  const nearest = outages
    .toSorted((a, b) => Math.abs(a.from - openedAt) - Math.abs(b.from - openedAt))
    .slice(0, maxOutages);
  const unlisted = monitors.filter(({ id }) => !nearest.some(({ cause, to }) => cause === id && !to));
  const current = isUnresolved(ticket)
    ? await monitorViews(deps, monitorScope(tenant), [site], unlisted)
    : [];
  return [
    { at: openedAt, kind: 'opened', text: t('opened') },
    ...nearest.flatMap(({ cause, from, to }) => [
      monitorEntry(cause, 'down', from),
      ...(to ? [monitorEntry(cause, 'up', to)] : []),
    ]),
    ...current.flatMap(({ id, state, since }) =>
      since && (state === 'down' || state === 'degraded') ? monitorEntry(id, state, since) : [],
    ),
    ...history
      .filter(({ at }) => at > openedAt - recentChanges.ms)
      .map(({ kind, no, what, at }) => ({
        at,
        kind,
        no,
        text: t(`history.${kind}`, { no, what: shorten(what, 120) }),
      })),
  ];
};
