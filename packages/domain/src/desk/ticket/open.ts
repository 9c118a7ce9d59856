import { nextInstant } from '../../contracts/sla/clock/rules.ts';
import type { Clock } from '../../contracts/sla/rules.ts';
import type { TicketEvent } from '../../platform/audit/rules.ts';
import type { Actor } from '../../scope/rules.ts';
import type { Estimate } from './commands/rules.ts';
import type { TicketRecord, TicketSnapshot } from './record/rules.ts';
import { type Level, nextCommands, type RequestKind } from './rules.ts';

export type Opening = {
  ticket: TicketSnapshot;
  level: Level;
  levelReason?: string | undefined;
  requestKind?: RequestKind | undefined;
  estimate?: Estimate | undefined;
  clocks: Clock[];
  actor: Actor;
  requestId: string;
};

/** The SLA clock that is due first, with its own due instant. */
export const firstDeadline = (clocks: readonly Clock[]): { clock: string; dueAt: number } | undefined =>
  clocks
    .flatMap(({ name, kind, dueAt }) => (kind === 'sla' && dueAt !== null ? [{ clock: name, dueAt }] : []))
    .sort((a, b) => a.dueAt - b.dueAt)[0];

export const openedEvent = (
  { openedAt, enteredAt, title, level, levelReason, site, module, channel, clocks }: TicketRecord,
  { id, kind, role, name }: Actor,
  requestId: string,
): TicketEvent => ({
  seq: 1,
  kind: 'opened',
  at: openedAt,
  notedAt: enteredAt ?? openedAt,
  actor: { id, kind, role, ...(name === undefined ? {} : { name }) },
  visibility: 'public',
  data: {
    title,
    level,
    site,
    module,
    channel,
    ...firstDeadline(clocks),
    ...(enteredAt !== undefined && { enteredAt }),
  },
  changes: [
    { path: '/state', old: null, new: 'new' },
    { path: '/level', old: null, new: level },
  ],
  ...(levelReason === undefined ? {} : { reason: levelReason }),
  requestId,
});

/** The first record of a ticket and its first event: what intake stores and what the workflow starts from. */
export const openRecord = (opening: Opening): { record: TicketRecord; event: TicketEvent } => {
  const { ticket, level, levelReason, requestKind, estimate, clocks, actor, requestId } = opening;
  const { terms, openedAt, ...facts } = ticket;
  const group = ticket.context.routing.default?.id;
  const base: Omit<TicketRecord, 'next'> = {
    ...facts,
    state: 'new',
    level,
    ...(levelReason === undefined ? {} : { levelReason }),
    ...(requestKind === undefined ? {} : { requestKind }),
    ...(estimate === undefined ? {} : { estimate }),
    ...(group === undefined ? {} : { group }),
    ...(actor.kind === 'person' || actor.kind === 'customer' ? { openedBy: actor.id } : {}),
    ...(terms.approval.types.includes(ticket.type) && { needsApproval: true }),
    contract: { id: terms.contract, version: terms.version },
    ...(terms.ownTargets && { ownTargets: true }),
    milestones: {},
    clocks,
    openedAt,
    updatedAt: openedAt,
    seq: 1,
    rev: 1,
  };
  const record: TicketRecord = { ...base, next: nextCommands(base) };
  const due = clocks.flatMap((clock) => nextInstant(clock) ?? []);
  if (due.length > 0) record.nextDeadline = Math.min(...due);
  return { record, event: openedEvent(record, actor, requestId) };
};
