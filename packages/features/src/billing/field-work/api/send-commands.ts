/** Sends the commands that remote sessions and visits have queued for their tickets. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { DomainError, httpStatus } from '@perennial/domain/errors';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { ticketGoingOn } from '@perennial/store/desk/ticket/going-on';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import type { UseCaseDeps } from '../../../deps.ts';
import { envelopeOf } from '../../../desk/ticket/actions/envelope.ts';
import { giveCommand } from '../../../desk/ticket/actions/give-command.ts';
import { findTicket } from '../../../desk/ticket/api/index.ts';
import { arrivalClock, type FieldWork, type QueuedCommand, type RemoteSession } from '../rules.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'command' | 'now' | 'logger'>;

const retryMs = 30_000;

/** Returns what the ticket's answer adds to the record. */
const sendOne = async (
  deps: Deps,
  scope: Scope,
  no: string,
  { name, body, id, actor, at }: QueuedCommand,
): Promise<{ timeLogged?: boolean; arrivalDueAt?: number }> => {
  try {
    const goingOn = name === 'log-work' ? await ticketGoingOn(deps.store.tickets, scope, no) : undefined;
    const record = goingOn ?? (await findTicket(deps.store, scope, no)).record;
    // The commands of one step are one action. Their ids differ only in the last part.
    const requestId = id.slice(0, id.lastIndexOf('/'));
    const envelope = envelopeOf(name, { id, actor, receivedAt: at, requestId }, body);
    const { clocks } = await giveCommand(deps, record, envelope);
    const dueAt = clocks.find((clock) => clock.name === arrivalClock)?.dueAt;
    if (name === 'stop-clock' && dueAt) return { arrivalDueAt: dueAt };
    return name === 'log-work' ? { timeLogged: true } : {};
  } catch (err) {
    if (!(err instanceof DomainError) || httpStatus[err.code] >= 500) throw err;
    // Final, and often expected: the contract has no arrival clock, or the ticket has ended.
    deps.logger.info({ id, command: name, code: err.code }, 'the ticket refused a command of field work');
    return name === 'log-work' ? { timeLogged: false } : {};
  }
};

/** Sends them in order and returns the record. What cannot be sent now stays queued. Safe to run twice at once. */
export const sendCommands = async <R extends FieldWork>(
  deps: Deps,
  records: RecordRepository<R>,
  record: R,
): Promise<R> => {
  const scope: Scope = { tenant: record.tenant, actor: systemActor, requestId: record.id };
  const sent = new Set<string>();
  const learned = {};
  try {
    for (const command of record.outbox) {
      Object.assign(learned, await sendOne(deps, scope, record.ticket, command));
      sent.add(command.id);
    }
  } catch (err) {
    deps.logger.warn({ err, id: record.id }, 'failed to update the ticket of field work; will retry');
  }
  if (sent.size === 0) return record;
  const updated = await records.update(scope, record.id, (old) => {
    const outbox = old.outbox.filter(({ id }) => !sent.has(id));
    if (outbox.length === old.outbox.length) return undefined;
    return { record: { ...old, ...learned, outbox }, action: 'sent-to-ticket' };
  });
  return updated ?? record;
};

/** A consent must not outlive its ticket, nor a request stay in the customer's portal. */
export const cancelUnusedSessions = async ({ store, now }: Deps): Promise<void> => {
  const isUnused = ({ state }: RemoteSession): boolean => state === 'requested' || state === 'consented';
  for (const { tenant, id, ticket } of (await store.remoteSessions.allOpen()).filter(isUnused)) {
    const scope: Scope = { tenant, actor: systemActor, requestId: id };
    const found = await store.tickets.get(scope, ticket);
    if (!found || !isEnded(found.record.state)) continue;
    await store.remoteSessions.update(scope, id, (old) =>
      isUnused(old)
        ? { record: { ...old, state: 'cancelled', cancelled: { at: now() } }, action: 'cancel' }
        : undefined,
    );
  }
};

/** The request that queues a command sends it at once, so the job has work only after an outage or a crash. */
export const bookFieldWork = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope: Scope = { tenant: job.tenant, actor: systemActor, requestId: job.id };
  const isBooked = async <R extends FieldWork>(records: RecordRepository<R>): Promise<boolean> => {
    const record = await records.get(scope, job.id);
    return !record || (await sendCommands(deps, records, record)).outbox.length === 0;
  };
  await store.jobs.setDue('field-work', job, now() + dayMs);
  if ((await isBooked(store.visits)) && (await isBooked(store.remoteSessions))) return jobDone;
  await store.jobs.setDue('field-work', job, now() + retryMs);
  return { status: 'Failed to update the ticket; will retry' };
};
