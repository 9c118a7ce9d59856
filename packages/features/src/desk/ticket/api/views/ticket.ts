/** A ticket as HTTP shows it: clocks as they stand now, instants with the offset of the site's time zone. */

import { missingHolidayYears } from '@perennial/domain/contracts/calendar/coverage';
import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { clockAt } from '@perennial/domain/contracts/sla/clock-at';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import { mayCommandOn } from '@perennial/domain/desk/ticket/access';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { nextCommands } from '@perennial/domain/desk/ticket/rules';
import { recordForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import { turnOf } from '@perennial/domain/desk/ticket/turn/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Urls } from '../../../../api-deps.ts';
import { temporalLinks } from '../../../../platform/codec/api/index.ts';
import { pendingApprovalView } from './pending-approval.ts';

const instants = <T extends Record<string, number | undefined>>(at: T, iso: (at: number) => string) =>
  Object.fromEntries(
    Object.entries(at).flatMap(([name, value]) => (value === undefined ? [] : [[name, iso(value)]])),
  );

export type Reader = {
  now: number;
  /** The business calendars the clocks count by. */
  calendars: CalendarLookup;
  iso: (at: number) => string;
};

export type TicketReader = Omit<Reader, 'iso'> & {
  /** The numbers of the tickets that only staff read, if the reader is a customer. */
  hidden: ReadonlySet<string>;
  acceptedByStaff: ReadonlySet<string>;
};

export const clockView = (clock: Clock, { now, calendars, iso }: Reader) => {
  const { state, dueAt, elapsedMs, remainingMs, breachedAt, overrunMs } = clockAt(clock, now, calendars);
  const missing = missingHolidayYears({ ...clock, dueAt }, calendars);
  return {
    name: clock.name,
    goal: clock.goal,
    kind: clock.kind,
    level: clock.level,
    state,
    startedAt: iso(clock.startedAt),
    dueAt: dueAt === null ? null : iso(dueAt),
    ...(missing.length === 0 ? {} : { provisional: true, missingHolidayYears: missing }),
    targetMs: clock.targetMs,
    elapsedMs,
    remainingMs,
    ...(clock.stoppedAt === undefined ? {} : { stoppedAt: iso(clock.stoppedAt) }),
    ...(breachedAt === undefined ? {} : { breachedAt: iso(breachedAt) }),
    ...(overrunMs === undefined ? {} : { overrunMs }),
    revision: clock.revision,
  };
};

/** As above, with what makes a due instant understandable: pauses and revisions. */
export const clockDetail = (clock: Clock, reader: Reader) => ({
  ...clockView(clock, reader),
  ...detailOf(clock, reader.iso),
});

const detailOf = (clock: Clock, iso: Reader['iso']) => ({
  policy: clock.policy,
  target: clock.target,
  hours: clock.hours,
  pausesOn: clock.pausesOn,
  pauses: clock.pauses.map(({ from, to, on, reason, by }) => ({
    from: iso(from),
    to: to === undefined ? null : iso(to),
    on,
    reason,
    by,
  })),
  steps: clock.steps.map(({ at, to, dueAt, fired }) => ({
    at,
    to,
    dueAt: dueAt === null ? null : iso(dueAt),
    fired,
  })),
  ...(clock.exchanges ? { exchanges: clock.exchanges } : {}),
  warnings: clock.warnings.map(({ pct, at, fired }) => ({ pct, at: at === null ? null : iso(at), fired })),
  revisions: clock.revisions.map((r) => ({
    revision: r.revision,
    at: iso(r.at),
    actor: r.actor,
    reason: r.reason,
    oldDueAt: r.oldDueAt === null ? null : iso(r.oldDueAt),
    newDueAt: r.newDueAt === null ? null : iso(r.newDueAt),
  })),
});

/** Customers see neither the vendor's routing nor its checks, nor Temporal UI. */
const contextView = (
  { context }: TicketRecord,
  staff: boolean,
  iso: (at: number) => string,
  hidden: ReadonlySet<string>,
) => {
  const { routing, automatedChecks, rollbackSteps, lastChange, ...rest } = context;
  return {
    ...rest,
    openTickets: context.openTickets.filter((no) => !hidden.has(no)),
    ...(lastChange && !hidden.has(lastChange.no)
      ? { lastChange: { ...lastChange, at: iso(lastChange.at) } }
      : {}),
    ...(staff
      ? {
          routing: Object.fromEntries(Object.entries(routing).map(([k, g]) => [k, g.id])),
          automatedChecks,
          rollbackSteps,
        }
      : {}),
  };
};

export const ticketView = (
  stored: TicketRecord,
  scope: Scope,
  { now, calendars, hidden, acceptedByStaff, approval }: TicketReader & { approval?: ApprovalRecord },
  urls: Urls,
) => {
  const staff = scope.customer === undefined;
  const record = staff ? stored : recordForCustomer(stored);
  const iso = isoIn(record.context.timeZone);
  const self = `${urls.self}/v1/tickets/${record.no}`;
  // Imported history never had a workflow.
  const temporal =
    staff && record.contract.id !== ''
      ? temporalLinks(urls, `ticket/${record.tenant}/${record.no}`)
      : undefined;
  const { plan, fix, hold, workaround, pendingApproval, pendingRollback } = record;
  return {
    no: record.no,
    type: record.type,
    state: record.state,
    turn: turnOf(record),
    level: record.level,
    levelReason: record.levelReason,
    title: record.title,
    description: record.description,
    module: record.module,
    site: record.site,
    customer: record.customer,
    impact: record.impact,
    urgency: record.urgency,
    channel: record.channel,
    requester: record.requester,
    attachments: record.attachments,
    ...(staff && {
      tags: record.tags,
      watchers: record.watchers,
      linked: record.links,
      majorIncident: record.majorIncident,
      inbound: record.inbound,
      needsTriage: record.needsTriage,
      refiledFrom: record.refiledFrom,
      refiledAs: record.refiledAs,
      replyChannel: record.replyTo?.channel,
    }),
    run: record.run,
    uncovered: record.uncovered,
    ownTargets: record.ownTargets,
    unverified: record.unverified,
    cc: record.cc,
    mergedInto: record.merged?.into,
    mergedFrom: record.mergedFrom,
    openedBy: record.openedBy,
    enteredAt: record.enteredAt === undefined ? undefined : iso(record.enteredAt),
    class: record.class,
    requestKind: record.requestKind,
    requestType: record.requestType,
    fields: record.fields && Object.fromEntries(record.fields.map(({ key, text }) => [key, text])),
    fieldLabels: record.fields && Object.fromEntries(record.fields.map(({ key, label }) => [key, label])),
    estimate: record.estimate,
    assignee: record.assignee,
    group: record.group,
    context: contextView(record, staff, iso, hidden),
    sources: {
      site: sourceOf(record, 'site'),
      module: sourceOf(record, 'module'),
      impact: sourceOf(record, 'impact'),
      dataScope: sourceOf(record, 'dataScope'),
    },
    contract: record.contract,
    imported: record.imported && {
      ...record.imported,
      openedAt: iso(record.imported.openedAt),
      at: iso(record.imported.at),
    },
    plan: plan && {
      ...plan,
      at: iso(plan.at),
      nextSteps: plan.nextSteps.map((s) => ({ ...s, by: iso(s.by) })),
    },
    workaround: workaround && { ...workaround, at: iso(workaround.at) },
    fix: fix && {
      ...fix,
      proposedAt: iso(fix.proposedAt),
      appliedAt: fix.appliedAt === undefined ? undefined : iso(fix.appliedAt),
      checks: fix.checks.map((c) => ({ ...c, at: iso(c.at) })),
    },
    changeRecord: record.changeRecord,
    hold: hold && {
      ...hold,
      since: iso(hold.since),
      until: hold.until === undefined ? undefined : iso(hold.until),
    },
    pendingApproval:
      pendingApproval && pendingApprovalView(pendingApproval, { scope, now, urls, iso, approval }),
    pendingRollback: pendingRollback && { ...pendingRollback, since: iso(pendingRollback.since) },
    unreadSince: record.unreadSince === undefined ? undefined : iso(record.unreadSince),
    undeliveredSince: record.undelivered && iso(record.undelivered.since),
    escalation: staff ? record.escalation : undefined,
    rating: record.rating,
    acceptedByStaff: acceptedByStaff.has(record.no) || undefined,
    work: record.work?.map((w) => ({ ...w, from: iso(w.from), to: iso(w.to) })),
    milestones: instants(record.milestones, iso),
    clocks: record.clocks.map((c) => clockView(c, { now, calendars, iso })),
    // Only what this caller may do. Computed, because the stored list may be from an earlier release.
    next: nextCommands(record).filter((name) => mayCommandOn(scope, name, record)),
    openedAt: iso(record.openedAt),
    updatedAt: iso(record.updatedAt),
    seq: record.seq,
    rev: record.rev,
    links: { self, timeline: `${self}/timeline`, ...temporal },
  };
};

/** `name`: of who did it, where it is a person somebody has entered. */
export const eventView = (event: TicketEvent, timeZone: string, name: string | undefined) => {
  const iso = isoIn(timeZone);
  const actor = { ...event.actor, ...(name === undefined ? {} : { name }) };
  return { ...event, actor, at: iso(event.at), notedAt: iso(event.notedAt) };
};
