/** Rebuilds the state of a ticket whose workflow is lost from what the store has: its record and its timeline. */

import type { ContractTerms } from '@perennial/domain/contracts/contract/rules';
import { pausesInTimeline } from '@perennial/domain/contracts/sla/course/rules';
import type { Pause } from '@perennial/domain/contracts/sla/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { workStateOf } from '@perennial/domain/desk/ticket/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { initialState } from './apply.ts';
import { isLive } from './clocks.ts';
import { lastWritersAfter } from './last-writers.ts';
import type { StepCall, TicketState } from './state.ts';

/** The clocks' own copies win, so that no due date moves. */
const pausesOf = ({ clocks }: TicketRecord, events: readonly TicketEvent[]): Pause[] => {
  const pauses: Pause[] = [];
  const overlaps = (a: Pause, b: Pause): boolean =>
    a.on === b.on && (a.from === b.from || (a.from < (b.to ?? Infinity) && b.from < (a.to ?? Infinity)));
  const live = clocks.filter(({ state }) => state !== 'cancelled');
  for (const pause of [...live.flatMap((clock) => clock.pauses), ...pausesInTimeline(events)])
    if (!pauses.some((known) => overlaps(known, pause))) pauses.push(pause);
  return pauses.sort((a, b) => a.from - b.from);
};

/** Automated work that was running and whose outcome is not in the record. */
const wantedOf = (record: TicketRecord): TicketState['wanted'] => {
  const { fix, pendingRollback, context } = record;
  if (workStateOf(record) !== 'verifying' || !fix || pendingRollback) return {};
  const { attempt, checks, rollback } = fix;
  if (checks.some(({ result }) => result === 'fail'))
    return rollback && 'step' in rollback ? { rollback: { attempt, step: rollback.step } } : {};
  return context.automatedChecks.length > 0 && !checks.some(({ automated }) => automated)
    ? { checks: { attempt } }
    : {};
};

/** A step is marked as fired before its recipient is looked up, so the last one may not have reached anybody. */
const openCalls = ({ clocks }: TicketRecord, events: readonly TicketEvent[]): StepCall[] =>
  clocks.filter(isLive).flatMap(({ name, steps }) => {
    const index = steps.findLastIndex(({ fired }) => fired);
    const at = steps[index]?.dueAt;
    const isDone = events.some(
      ({ kind, data }) =>
        (kind === 'escalated' || kind === 'escalation-skipped') &&
        data.clock === name &&
        data.index === index,
    );
    return typeof at === 'number' && !isDone ? [{ clock: name, index, at }] : [];
  });

export type Stored = {
  record: TicketRecord;
  terms: ContractTerms;
  events: readonly TicketEvent[];
  /** Whether the approval that the ticket waits for exists. If not, the workflow opens it. */
  hasApproval: boolean;
};

export const resumeState = ({ record, terms, events, hasApproval }: Stored): TicketState => {
  const { no, policy } = record.pendingApproval ?? {};
  const author = record.fix?.proposedBy;
  const approval =
    !hasApproval && no && policy && author ? { no, policy, author: { id: author } } : undefined;
  const lastWriters = lastWritersAfter([], events);
  const calls = openCalls(record, events);
  // A reset under an earlier release could leave the timeline ahead of the record.
  const seq = Math.max(record.seq, events.at(-1)?.seq ?? 0);
  return {
    ...initialState({ record: { ...record, seq }, terms }),
    ...(lastWriters.length > 0 ? { lastWriters } : {}),
    pauses: pausesOf(record, events),
    wanted: { ...(approval ? { approval } : wantedOf(record)), ...(calls.length > 0 && { calls }) },
    lastCommandAt: Math.max(
      record.openedAt,
      ...events.filter((e) => e.actor.kind !== 'system').map((e) => e.at),
    ),
    ...(events.findLast(({ kind }) => kind === 'resolved' || kind === 'record-missing')?.kind ===
    'record-missing'
      ? { recordAskedFor: record.milestones.resolvedAt }
      : {}),
  };
};
