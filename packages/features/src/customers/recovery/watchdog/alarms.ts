/** What the store alone shows: missed deadlines, and the desks that an outage has stopped. */
import { nextInstant } from '@perennial/domain/contracts/sla/clock/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded, levels } from '@perennial/domain/desk/ticket/rules';
import { maxSpreadMs } from '@perennial/domain/desk/ticket/scheduling/rules';
import { maxReported, type Stall } from '@perennial/store/platform/watchdog/port';
import { parseWorkflowId } from '@perennial/temporal/ids';
import { scopeOf } from '../context.ts';
import type { Watching } from './context.ts';
import { reportAfterMs } from './decide.ts';
import { reportOverdue, reportStalls } from './report.ts';

export type Outage = 'unreachable' | 'noWorker';

/** Long enough for a restart, after which the workflow escalates by itself. */
const p1GraceMs = 60_000;
const lateAfterMs = maxSpreadMs + 5 * 60_000;

/** The latest warning, due time or escalation step before `before` that the workflow has not handled. */
const lastMissed = ({ state, clocks }: TicketRecord, before: number): number | undefined => {
  const missed = clocks
    .filter((clock) => !isEnded(state) && nextInstant(clock) !== undefined)
    .flatMap(({ dueAt, breachFired, warnings, steps }) => [
      breachFired ? null : dueAt,
      ...warnings.map(({ fired, at }) => (fired ? null : at)),
      ...steps.map(({ fired, dueAt: at }) => (fired ? null : at)),
    ])
    .filter((at): at is number => typeof at === 'number' && at < before);
  return missed.length > 0 ? Math.max(...missed) : undefined;
};

const alarmForP1s = async (context: Watching): Promise<void> => {
  const { store, now } = context;
  const before = now() - p1GraceMs;
  for (const workflowId of await store.watchdog.overdue('P1', before, maxReported)) {
    const { tenant = '', no = '' } = parseWorkflowId(workflowId) ?? {};
    const ticket = (await store.tickets.get(scopeOf(tenant), no))?.record;
    const missedAt = ticket && lastMissed(ticket, before);
    if (ticket && missedAt) await reportOverdue(context, ticket, missedAt);
  }
};

/** The vendors that have a long overdue ticket without a known fault of its own. */
const lateTenants = async ({ store: { watchdog }, now }: Watching): Promise<Set<string | undefined>> => {
  const overdue = await Promise.all(
    levels.map((level) => watchdog.overdue(level, now() - lateAfterMs, maxReported)),
  );
  const known = new Set((await watchdog.reported()).map(({ id }) => id));
  return new Set(
    overdue
      .flat()
      .filter((id) => !known.has(id))
      .map((id) => parseWorkflowId(id)?.tenant),
  );
};

export const raiseAlarms = async (context: Watching, outage: Outage | undefined): Promise<void> => {
  const {
    store: { watchdog },
    now,
  } = context;
  const isAnyOverdue = await watchdog.isAnyOverdue(now() - p1GraceMs);
  if (isAnyOverdue) await alarmForP1s(context);
  const late = isAnyOverdue ? await lateTenants(context) : new Set();
  for (const tenant of await (outage || late.size > 0 ? watchdog.tenants() : watchdog.stalledTenants())) {
    const id = `desk/${tenant}`;
    const fault = outage ?? (late.has(tenant) ? 'late' : undefined);
    const known = await watchdog.stall(id);
    if (fault) {
      const stall: Stall & { since: number } = { id, tenant, since: now(), restarts: [], ...known, fault };
      await watchdog.save(
        now() - stall.since < reportAfterMs ? stall : { ...stall, obstacle: 'needsOperator' },
      );
    } else if (known) await watchdog.clear(id);
    await reportStalls(context, tenant);
  }
};
