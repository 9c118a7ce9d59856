/** Applies the current terms to one open ticket through its workflow. Idempotent. */

import type { Clock } from '@perennial/domain/contracts/sla/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { legalFrom } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { ClockMove, RunHead, RunTask } from '@perennial/store/platform/run/port';
import { promisesOf } from '../../../contracts/sla/actions/promised.ts';
import { termsOf } from '../../../contracts/sla/actions/targets.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { envelopeOf } from '../../ticket/actions/envelope.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';

export type RetargetDeps = Pick<UseCaseDeps, 'command' | 'now'> & { store: Store };

export type Outcome = { clocks: ClockMove[]; note?: string };

const closed = 'the ticket was closed meanwhile; its clocks stay as they are';
const elsewhere = 'the ticket came under these terms by another change';

/** The revision that this run made. Others by the same person are older than the run, or than its effective time. */
const revisionOf = ({ revisions }: Clock, { reason, actor, effectiveFrom, createdAt }: RunHead) =>
  revisions.find(
    (r) => r.reason === reason && r.actor === actor.id && r.at >= Math.max(effectiveFrom, createdAt),
  );

/** How the run moved a clock, according to its revisions. Without one, the clock's present values. */
const moveOf = (planned: ClockMove, clock: Clock | undefined, run: RunHead): ClockMove => {
  if (!clock) return planned;
  const { kind, level, dueAt, state } = clock;
  const made = revisionOf(clock, run);
  const { oldDueAt, newDueAt } = made ?? { oldDueAt: planned.oldDueAt, newDueAt: dueAt };
  return { clock: planned.clock, kind, level, oldDueAt, newDueAt: state === 'cancelled' ? null : newDueAt };
};

const movesIn = ({ clocks, run }: RunTask, record: TicketRecord): ClockMove[] =>
  clocks.map((planned) =>
    moveOf(
      planned,
      record.clocks.find((c) => c.name === planned.clock),
      run,
    ),
  );

/** The same for every attempt of an item, so that the workflow applies it once. */
const commandId = ({ run, round }: RunTask): string =>
  round <= 1 ? `retarget:${run.id}` : `retarget:${run.id}.${round}`;

/** Only an amendment that the customer's owner signed can withdraw a breach from before it was stored. */
export const keepsUntilOf = ({ withdraws, effectiveFrom, createdAt }: RunHead, ticket: string): number =>
  withdraws?.includes(ticket) ? effectiveFrom : Math.max(effectiveFrom, createdAt);

const isEndedError = (e: unknown): boolean =>
  e instanceof DomainError && (e.code === 'ticket.archived' || e.code === 'ticket.illegalTransition');

/** @throws DomainError if the workflow or the store is unavailable. */
export const retargetTicket = async (deps: RetargetDeps, task: RunTask): Promise<Outcome> => {
  const { store, now } = deps;
  const { run, ticket } = task;
  const { tenant, actor, requestId, reason, source, effectiveFrom } = run;
  const scope: Scope = { tenant, actor: systemActor, requestId };
  const found = await store.tickets.get(scope, ticket);
  if (!found) throw new Error(`the store has no ticket ${ticket}`);
  const { record, archived } = found;
  if (archived || !legalFrom.retarget.includes(record.state)) return { clocks: task.clocks, note: closed };
  // Read now: a later amendment may have come into force while this run was under way.
  const promisedTo = await promisesOf(store, scope, task.contract, { now: now() });
  const { contract, isRepinned } = (await promisedTo(record)) ?? {};
  if (!contract) throw new Error(`no version of contract ${task.contract} is in force`);
  if (record.contract.id === contract.id && record.contract.version === contract.version && !isRepinned) {
    const clocks = movesIn(task, record);
    const own = record.clocks.some((clock) => revisionOf(clock, run) !== undefined);
    return own ? { clocks } : { clocks, note: elsewhere };
  }
  const terms = await termsOf(store, tenant, contract, record);
  const head = { id: commandId(task), actor, receivedAt: effectiveFrom, requestId };
  const hasMade = (one: RunHead | undefined): boolean =>
    one?.contracts.some(({ id, version }) => id === contract.id && version === contract.version) ?? false;
  // An older run may apply a newer version, whose own run says which breaches stay.
  const origin = hasMade(run) ? run : await store.runs.latest(scope, `contract/${contract.id}`);
  const keepsUntil = origin && hasMade(origin) ? keepsUntilOf(origin, ticket) : now();
  const envelope = envelopeOf('retarget', head, { terms, reason, source, keepsUntil });
  try {
    const after = await giveCommand(deps, record, envelope);
    return { clocks: movesIn(task, after) };
  } catch (e) {
    if (!isEndedError(e)) throw e;
    return { clocks: task.clocks, note: closed };
  }
};
