/** How a problem changes. */

import { reportedPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError, refusedBy } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import {
  type Incident,
  mayTake,
  type Problem,
  type ProblemStep,
  problemLimits,
  problemSteps,
  type TimelineEntry,
} from '../rules.ts';

export type IncidentSource = Omit<Incident, 'contract'> & { contract: { id: string } } & Pick<
    TicketRecord,
    'sources'
  > &
  Partial<Pick<TicketRecord, 'type' | 'milestones'>>;

export const incidentOf = (ticket: IncidentSource): Incident => {
  const { no, customer, contract, fingerprint, majorIncident, level, title, openedAt } = ticket;
  const isAnswered =
    ticket.type === 'incident' && !ticket.class && ticket.milestones?.answeredAt !== undefined;
  return {
    no,
    customer,
    site: reportedPlace(ticket, 'site'),
    module: reportedPlace(ticket, 'module'),
    fingerprint,
    majorIncident,
    level,
    title,
    openedAt,
    contract: contract.id,
    class: ticket.class,
    ...(isAnswered && { isAnswered }),
  };
};

/** @throws DomainError `record.illegalTransition` */
export const requireStep = (step: ProblemStep, { no, state }: Problem): void => {
  if (mayTake(step, state)) return;
  const allowed = [...problemSteps[step]];
  throw new DomainError('record.illegalTransition', msg('problemRecord.wrongState', { no, state, allowed }));
};

/** Every change passes through here. Customers see a problem once somebody has taken it up. */
export const settled = <P extends Omit<Problem, 'tenant' | 'no' | 'rev' | 'sharedWith'>>(
  problem: P,
): P & Pick<Problem, 'sharedWith'> => {
  for (const part of ['incidents', 'notes', 'actions', 'causes'] as const)
    if (problem[part].length > problemLimits[part])
      throw refusedBy(
        'request.invalid',
        'tooMany',
        msg('problemRecord.tooMany', { max: problemLimits[part] }),
      );
  const isShared = problem.state !== 'proposed' && problem.state !== 'dismissed';
  return {
    ...problem,
    sharedWith: isShared ? [...new Set(problem.incidents.map(({ customer }) => customer))] : [],
  };
};

export const withIncidents = <P extends Pick<Problem, 'incidents' | 'excluded'>>(
  problem: P,
  added: readonly Incident[],
  now: number,
): P => {
  const byNo = new Map(
    [...added.map((one) => ({ ...one, linkedAt: now })), ...problem.incidents].map((one) => [one.no, one]),
  );
  return {
    ...problem,
    incidents: [...byNo.values()].sort((a, b) => a.openedAt - b.openedAt),
    excluded: problem.excluded.filter((no) => !byNo.has(no)),
  };
};

export const newProblem = (
  head: Pick<Problem, 'state' | 'origin' | 'key' | 'title' | 'owner'>,
  incidents: readonly Incident[],
  now: number,
): Omit<Problem, 'tenant' | 'no' | 'rev'> => {
  const empty = { incidents: [], excluded: [], notes: [], causes: [], actions: [], checks: [] };
  return settled(withIncidents({ ...head, ...empty, openedAt: now }, incidents, now));
};

/** Drafted from the tickets as they are now, so it follows them. Only `internal` has texts, changes and notes. */
export const timelineOf = (
  tickets: readonly TicketRecord[],
  internal?: Pick<Problem, 'notes'>,
): TimelineEntry[] => {
  const entries = tickets.flatMap(({ no, title, openedAt, milestones, context, plan, workaround, fix }) => {
    const all: [TimelineEntry['event'], number | undefined, string | undefined][] = [
      ['lastChange', internal && context.lastChange?.at, context.lastChange?.what],
      ['opened', openedAt, title],
      ['responded', milestones.respondedAt, plan?.plan],
      ['workaround', milestones.workaroundAt, workaround?.what],
      ['resolved', milestones.resolvedAt, fix?.summary],
      ['closed', milestones.closedAt, undefined],
    ];
    return all.flatMap(([event, at, text]): TimelineEntry | [] =>
      at === undefined
        ? []
        : { at, event, ...(event !== 'lastChange' && { ticket: no }), text: internal && text },
    );
  });
  const notes = (internal?.notes ?? []).map(({ at, text }): TimelineEntry => ({ at, event: 'note', text }));
  // Several tickets may name the same last change.
  const distinct = new Map([...entries, ...notes].map((entry) => [JSON.stringify(entry), entry]));
  return [...distinct.values()].sort((a, b) => a.at - b.at);
};
