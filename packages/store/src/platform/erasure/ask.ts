/** What persons do with an erasure: ask for it, confirm it, call it off. Each with its event, in one transaction. */

import type { Person } from '@perennial/domain/customers/register/schema';
import { DomainError, notFound } from '@perennial/domain/errors';
import {
  askingFault,
  confirmingFault,
  type Erasure,
  type Obstacle,
  secondPersonFaults,
} from '@perennial/domain/platform/erasure/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { jobOfRow } from '../job/row.ts';
import { syncJob } from '../job/write.ts';
import { refuseOnHold } from '../retention/hold.ts';
import { recordSecurityEvent } from '../security-event/record.ts';
import { begin } from './begin.ts';
import { type Found, findPerson } from './find-person.ts';
import { note } from './note.ts';
import { obstaclesOf } from './obstacles.ts';
import { type ErasureRow, viewOf } from './row.ts';
import { firstStep } from './steps.ts';

const conflict = (message: Message): DomainError => new DomainError('erasure.conflict', message);

const refuseFault = (fault: keyof typeof secondPersonFaults | undefined): void => {
  if (fault !== undefined) throw conflict(secondPersonFaults[fault]);
};

const refuseObstacles = (person: string, obstacles: Obstacle[]): void => {
  if (obstacles.length === 0) return;
  throw new DomainError(
    'erasure.handOver',
    msg('erasure.handOver', { person, subjects: obstacles.map((o) => o.subject) }),
    {
      errors: obstacles.map(({ subject, ...fault }) => ({ path: `/${subject}`, ...fault })),
    },
  );
};

export const erasureCommands = (store: StoreContext) => {
  const { rows, transact, now } = store;
  /** A customer's user is nobody who erases; a person of another vendor is not there. */
  const find = async (session: Session, { tenant, customer }: Scope, id: string): Promise<Found> => {
    const found = customer === undefined && (await findPerson({ rows, session, tenant }, id));
    if (!found) throw notFound(msg('person.notFound', { person: id }));
    return found;
  };
  const waiting = async (
    session: Session,
    scope: Scope,
    { person: { id: person } }: Found,
  ): Promise<ErasureRow> => {
    const row = await rows.erasures.findOne({ _id: tenantKey(scope.tenant, person) }, { session });
    if (!row) throw conflict(msg('erasure.notRequested', { person }));
    if (row.phase !== 'asked') throw conflict(msg('erasure.notWaiting', { person, phase: row.phase }));
    return row;
  };
  const write = async (session: Session, scope: Scope, row: ErasureRow, action: string, reason?: string) => {
    await rows.erasures.replaceOne({ _id: row._id }, row, { session, upsert: true });
    await syncJob(rows, session, 'erasure', jobOfRow(row), row);
    const noted = { action, at: now(), ...(reason === undefined ? {} : { reason }) };
    await note(rows, session, row, scope, noted);
    const detail = { action: `erasure.${action}` };
    await recordSecurityEvent(rows, session, scope, { kind: 'erasure', about: row.person, detail }, now());
    return viewOf(row);
  };
  return {
    /**
     * `id` is a person's, a contact's in their customer's list of people, or the number of a ticket for its requester.
     * `ask`, `confirm` and `cancel` take the same. @throws DomainError `notFound`
     */
    person: async (scope: Scope, id: string): Promise<Person> =>
      (await transact((session) => find(session, scope, id))).person,
    /** @throws DomainError `erasure.conflict` where one is under way or done, `erasure.handOver` naming each obstacle. */
    ask: (scope: Scope, id: string, reason: string): Promise<Erasure> =>
      transact(async (session) => {
        const { tenant, actor } = scope;
        const found = await find(session, scope, id);
        const person = found.person.id;
        refuseFault(askingFault(actor, person));
        const _id = tenantKey(tenant, person);
        const old = await rows.erasures.findOne({ _id }, { session });
        if (old && old.phase !== 'cancelled')
          throw conflict(msg('erasure.alreadyRequested', { person, phase: old.phase }));
        refuseObstacles(person, await obstaclesOf({ rows, session, tenant, person }));
        const row: ErasureRow = {
          _id,
          tenant,
          person,
          ...(!found.isRegistered && { unregistered: found.person }),
          phase: 'asked',
          asked: { by: actor.id, at: now(), reason },
          counts: {},
          remaining: [],
          retained: [],
          state: 'idle',
          dueAt: 0,
          attempts: 0,
          rev: (old?.rev ?? 0) + 1,
          round: 0,
          step: firstStep,
          after: '',
          kept: {},
          streams: [],
          accounts: [],
        };
        return write(session, scope, row, 'asked', reason);
      }),
    /**
     * From here on it is carried out.
     * @throws DomainError `erasure.conflict` where none waits or the same person asked, `erasure.handOver`.
     */
    confirm: (scope: Scope, id: string, reason?: string): Promise<Erasure> =>
      transact(async (session) => {
        const { tenant, actor } = scope;
        const found = await find(session, scope, id);
        const asked = await waiting(session, scope, found);
        refuseFault(confirmingFault(actor, asked));
        await refuseOnHold(rows, tenant, session);
        const { person } = asked;
        refuseObstacles(person, await obstaclesOf({ rows, session, tenant, person }));
        const confirmed = { by: actor.id, at: now(), ...(reason === undefined ? {} : { reason }) };
        const row = await begin(store, session, scope, { ...asked, confirmed }, found);
        return write(session, scope, row, 'confirmed', reason);
      }),
    /** @throws DomainError `erasure.conflict` where none waits to be confirmed. */
    cancel: (scope: Scope, id: string, reason: string): Promise<Erasure> =>
      transact(async (session) => {
        const { unregistered: _, ...asked } = await waiting(session, scope, await find(session, scope, id));
        const cancelled = { by: scope.actor.id, at: now(), reason };
        return write(
          session,
          scope,
          { ...asked, phase: 'cancelled', cancelled, rev: asked.rev + 1 },
          'cancelled',
          reason,
        );
      }),
    obstacles: ({ tenant }: Scope, person: string): Promise<Obstacle[]> =>
      transact((session) => obstaclesOf({ rows, session, tenant, person })),
  };
};
