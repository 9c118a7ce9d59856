/** How a contract was kept in a period: every figure, and every breach behind it. Pure. */

import { attainmentOf } from '@perennial/domain/contracts/attainment/attainment';
import { overrunOf, promisesOf } from '@perennial/domain/contracts/attainment/promises-of';
import type { Attainment } from '@perennial/domain/contracts/attainment/rules';
import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import { type ContractHead, headOf } from '@perennial/domain/contracts/contract/head';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Unmeasured } from '@perennial/domain/contracts/opening/rules';
import type { ClockKind } from '@perennial/domain/contracts/sla/policy/rules';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import { reportedPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import { iso } from '@perennial/domain/time/iso';
import { bookingSpan } from '@perennial/store/contracts/contract/effective';
import type { CreditRecord } from '@perennial/store/contracts/credit/port';
import type { EntitlementUse } from '@perennial/store/contracts/entitlement/port';
import type { TicketStory } from '@perennial/store/contracts/report/port';
import { isoOrNull } from '../views/instant.ts';
import { type CreditLine, creditLines } from './credit-lines.ts';

export type SlaBreach = {
  ticket: string;
  title: string;
  module: string;
  site: string;
  level: Level;
  kind: ClockKind;
  clock: string;
  targetMs: number;
  /** ISO-8601, as all instants of a report. */
  dueAt: string | null;
  /** Absent while the promise is still not kept. */
  stoppedAt?: string;
  /** Counted time beyond the due instant, up to the stop or to `asOf`. */
  overrunMs: number;
};

export type SlaReport = {
  contract: ContractHead;
  /** Promises due in [from, to). */
  period: { name: string; from: string; to: string };
  asOf: string;
  /** Absent if everything in the period was measured. */
  unmeasured?: Unmeasured;
  /** With a promise of the period. */
  tickets: number;
  rows: Attainment[];
  /** By due instant. */
  breaches: SlaBreach[];
  /** For breaches due in the period. */
  credits: CreditLine[];
  /** `credits` is empty because the reader may not see the fee. */
  creditsWithheld?: true;
  /** Use of the services in their own periods that `asOf` lies in, or the end of this one. */
  entitlements: EntitlementUse[];
};

export type ReportOf = {
  contract: Contract;
  period: { name: string; from: number; to: number };
  /** Tickets under this contract, with the clocks their reader may see. */
  records: TicketStory[];
  credits: CreditRecord[];
  entitlements: EntitlementUse[];
  now: number;
  calendars: CalendarLookup;
};

const breachOf = (record: TicketStory, clock: Clock, { now, calendars }: ReportOf): SlaBreach => ({
  ticket: record.no,
  title: record.title,
  module: reportedPlace(record, 'module'),
  site: reportedPlace(record, 'site'),
  level: clock.level,
  kind: clock.kind,
  clock: clock.name,
  targetMs: clock.targetMs,
  dueAt: isoOrNull(clock.breachedAt ?? clock.dueAt),
  ...(clock.stoppedAt === undefined ? {} : { stoppedAt: iso(clock.stoppedAt) }),
  overrunMs: overrunOf(clock, now, calendars),
});

const byDue = (a: SlaBreach, b: SlaBreach): number =>
  (a.dueAt ?? '').localeCompare(b.dueAt ?? '') ||
  a.ticket.localeCompare(b.ticket) ||
  a.clock.localeCompare(b.clock);

export const slaReport = (of: ReportOf): SlaReport => {
  const { contract, period, records, credits, entitlements, now } = of;
  const promises = promisesOf(records, bookingSpan(contract, period), now);
  return {
    contract: headOf(contract),
    period: { name: period.name, from: iso(period.from), to: iso(period.to) },
    asOf: iso(now),
    tickets: new Set(promises.map(({ record }) => record.no)).size,
    rows: attainmentOf(
      promises.map(({ clock: { level, kind, name }, outcome }) => ({ level, kind, clock: name, outcome })),
    ),
    breaches: promises
      .filter(({ outcome }) => outcome === 'breached')
      .map(({ record, clock }) => breachOf(record, clock, of))
      .sort(byDue),
    credits: creditLines(credits),
    entitlements,
  };
};
