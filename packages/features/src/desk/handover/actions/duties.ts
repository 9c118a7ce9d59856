/** Lists everything that a person owns, and reassigns it to a successor. */

import type { Person } from '@perennial/domain/customers/register/schema';
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Obstacle } from '@perennial/domain/platform/erasure/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { hooks } from '../../../registry/hooks.ts';
import type { Store } from '../../../store.ts';
import { envelopeOf } from '../../ticket/actions/envelope.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';
import { checkNames } from '../../ticket/api/index.ts';
import { contractDuties } from './contracts.ts';
import type { Duty, Handover } from './duty.ts';
import { recordDuties } from './records.ts';
import { registerDuties } from './registers.ts';

const idIn = ({ subject }: Obstacle): string => subject.slice(subject.indexOf('/') + 1);

const assignTicket = async (no: string, { deps, scope, to }: Handover): Promise<void> => {
  const { actor, requestId } = scope;
  const found = await deps.store.tickets.get(scope, no);
  const head = { id: `handover-${requestId}`, actor, receivedAt: deps.now(), requestId };
  await checkNames(deps.store, scope, { name: 'assign', body: { assignee: to } });
  if (found) await giveCommand(deps, found.record, envelopeOf('assign', head, { assignee: to }));
};

const dutiesOf = async (
  store: Store,
  { tenant, requestId }: Scope,
  person: string,
  now: number,
): Promise<Duty[]> => {
  const holder = { store, scope: { tenant, requestId, actor: systemActor }, person, now };
  const owned = await Promise.all([registerDuties(holder), contractDuties(holder), recordDuties(holder)]);
  const duties = new Map(owned.flat().map((duty) => [duty.subject, duty]));
  const blocking = (await store.erasures.obstacles(holder.scope, person)).map(
    (obstacle): Duty =>
      obstacle.code === 'ticket.assigned'
        ? { ...obstacle, reassign: (handover) => assignTicket(idIn(obstacle), handover) }
        : { ...duties.get(obstacle.subject), ...obstacle },
  );
  for (const { subject } of blocking) duties.delete(subject);
  return [...blocking, ...duties.values()];
};

const shown = ({ reassign: _, ...obstacle }: Duty): Obstacle => obstacle;

export const listDuties = async (
  store: Store,
  scope: Scope,
  person: string,
  now: number,
): Promise<Obstacle[]> => (await dutiesOf(store, scope, person, now)).map(shown);

/** A duty that cannot be reassigned stays in `remaining` with the cause, and stops no other. Repeating it is safe. */
export const handOver = async (
  handover: Handover,
  from: Person,
  consoleUrl: string,
): Promise<{ reassigned: Obstacle[]; remaining: Obstacle[] }> => {
  const { deps, scope, to } = handover;
  const { store, now } = deps;
  const successor = await store.registers.get(scope, 'people', to);
  if (
    !successor ||
    to === from.id ||
    successor.customer !== from.customer ||
    successor.deactivatedAt !== undefined
  )
    throw invalidField('/to', 'unknown', msg('handover.badSuccessor', { person: to }));

  const duties = await dutiesOf(store, scope, from.id, now());
  const failures = new Map<string, DomainError>();
  for (const { subject, reassign } of duties)
    await reassign?.(handover).catch((error: unknown) => {
      if (!(error instanceof DomainError)) throw error;
      failures.set(subject, error);
    });
  const subjects = duties.map(({ subject }) => subject);
  for (const one of hooks) await one.afterHandover?.({ ...deps, consoleUrl }, scope.tenant, subjects);

  const left = await listDuties(store, scope, from.id, now());
  return {
    reassigned: duties.filter(({ subject }) => !left.some((one) => one.subject === subject)).map(shown),
    remaining: left.map((duty) => ({ ...duty, ...failures.get(duty.subject)?.text })),
  };
};
