/** Plans, changes and cancels training sessions. */

import { daysWorked } from '@perennial/domain/contracts/entitlement/days';
import { DomainError, invalid, invalidField } from '@perennial/domain/errors';
import { withRows } from '@perennial/domain/platform/people/edit-list';
import { listPeople, type PeopleRows } from '@perennial/domain/platform/people/list';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import type { Draw } from '@perennial/store/contracts/entitlement/draws';
import type { Session } from '@perennial/store/core/transaction';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import type { NewSession, SessionUpdate } from '../model.ts';
import { competenceOn, membersOf } from '../queries/facts.ts';
import { isOwed, maxAttendees, type TrainingSession } from '../rules.ts';
import type { TrainingDeps } from './deps.ts';
import { requireKnown } from './references.ts';

type Deps = Pick<TrainingDeps, 'store' | 'now'>;

/** A session for the vendor's own staff draws nothing. */
export const drawsOf = ({
  tenant,
  no,
  customer,
  contract,
  openedAt,
  startsAt,
  minutes,
  ticket,
}: TrainingSession): Draw[] =>
  customer === undefined
    ? []
    : [
        {
          tenant,
          no,
          customer,
          openedAt,
          deliveredAt: startsAt,
          underContract: contract,
          metered: true,
          hours: minutes / 60,
          days: daysWorked(defaultTimeZone, [{ from: startsAt, to: startsAt + minutes * 60_000 }]),
          ...(ticket !== undefined && { serviceRequest: { no: ticket, customer } }),
          work: { service: 'training', kind: 'training' },
        },
      ];

export const requirePlanned = ({ no, state }: TrainingSession): void => {
  if (state !== 'planned')
    throw new DomainError('record.illegalTransition', msg('training.notPlanned', { no }));
};

/** A contact who attends gets a row in the register of people, which their training records refer to. */
const admitAttendees = async (
  { store, now }: Deps,
  scope: Scope,
  { customer, trainer }: { customer?: string | undefined; trainer: string },
  people: string[],
): Promise<void> => {
  if (people.length === 0) throw invalidField('/attendees', 'required', msg('training.noAttendees'));
  if (people.length > maxAttendees)
    throw invalidField('/attendees', 'range', msg('training.tooManyAttendees', { max: maxAttendees }));
  const members = await membersOf(
    store,
    scope,
    now(),
    customer === undefined ? { staff: 'true' } : { customer },
  );
  const contactsIn = (rows: PeopleRows) =>
    listPeople(rows).filter(({ id, row }) => !row && people.includes(id));
  const contacts =
    customer === undefined ? [] : contactsIn(await store.registers.customerPeople(scope, customer));
  const errors = people.flatMap((person, i) => {
    const path = `/attendees/${i}`;
    if (person === trainer) return { path, code: 'self', ...msg('training.trainerAttends', { person }) };
    if (members.some(({ id, deactivatedAt }) => id === person && deactivatedAt === undefined)) return [];
    if (contacts.some(({ id }) => id === person)) return [];
    const why = customer
      ? msg('training.notOfCustomer', { person, customer })
      : msg('training.notStaff', { person });
    return { path, code: 'unknown', ...why };
  });
  if (errors.length > 0) throw invalid(errors);
  if (customer !== undefined && contacts.length > 0)
    await store.registers.changeCustomerPeople(scope, customer, 'Attends a training session', (rows) =>
      withRows(rows, contactsIn(rows)),
    );
};

const requireContract = async (
  { store }: Deps,
  scope: Scope,
  { customer, contract, startsAt }: Pick<NewSession, 'customer' | 'contract' | 'startsAt'>,
): Promise<void> => {
  if (contract === undefined) return;
  const inForce = customer === undefined ? [] : await store.contracts.allInForce(scope, customer, startsAt);
  if (!inForce.some(({ id }) => id === contract))
    throw invalidField('/contract', 'unknown', msg('entitlement.notInForce', { contract }));
};

export const planSession = async (
  deps: Deps,
  scope: Scope,
  { customer, attendees, ...given }: NewSession,
  request: string,
): Promise<TrainingSession> => {
  const { store, now } = deps;
  const course = await store.courses.get(scope, given.course);
  if (!course || course.retired)
    throw invalidField('/course', 'unknown', msg('training.noCourse', { course: given.course }));
  if (customer !== undefined && !(await store.registers.get(scope, 'customers', customer)))
    throw invalidField('/customer', 'unknown', msg('customer.notFound', { customer }));
  await requireContract(deps, scope, { ...given, customer });
  const { trainer = scope.actor.id, minutes = course.minutes, method = 'classroom' } = given;
  await requireKnown(store, scope, { trainer });
  const people =
    attendees ??
    (await competenceOn(store, vendorOf(scope), now(), { item: course.id, customer }))
      .filter((one) => one.customer === customer && one.person !== trainer && one.required)
      .flatMap(({ person, state }) => (isOwed(state) || state === 'expiring' ? person : []));
  await admitAttendees(deps, scope, { customer, trainer }, people);
  return store.trainingSessions.create(
    scope,
    {
      ...given,
      trainer,
      minutes,
      method,
      title: course.title,
      ...(customer && { customer }),
      state: 'planned',
      sequence: 0,
      request,
      openedAt: now(),
      attendees: people.map((person) => ({ person })),
    },
    'planned',
    async (session, record) => {
      for (const draw of drawsOf(record)) await store.draws.reserve(session, scope, draw);
    },
  );
};

export const changeSession = async (
  deps: Deps,
  scope: Scope,
  found: TrainingSession,
  { reason, attendees: people, ...given }: SessionUpdate,
): Promise<TrainingSession | undefined> => {
  requirePlanned(found);
  const { trainer = found.trainer } = given;
  await requireKnown(deps.store, scope, { trainer: given.trainer });
  if (people || given.trainer)
    await admitAttendees(
      deps,
      scope,
      { ...found, trainer },
      people ?? found.attendees.map(({ person }) => person),
    );
  if (given.startsAt !== undefined)
    await requireContract(deps, scope, { ...found, startsAt: given.startsAt });
  let before = found;
  const rebook = async (session: Session, record: TrainingSession): Promise<void> => {
    if (record.startsAt === before.startsAt && record.minutes === before.minutes) return;
    for (const draw of drawsOf(before)) await deps.store.draws.settle(session, draw, false);
    for (const draw of drawsOf(record)) await deps.store.draws.reserve(session, scope, draw);
  };
  return deps.store.trainingSessions.update(
    scope,
    found.no,
    (old) => {
      requirePlanned(old);
      before = old;
      const next = Object.assign(
        { ...old },
        given,
        people && { attendees: people.map((person) => ({ person })) },
      );
      const changes = changesOf(old, next);
      return changes.length === 0
        ? undefined
        : { record: { ...next, sequence: old.sequence + 1 }, action: 'changed', reason, changes };
    },
    rebook,
  );
};

export const cancelSession = (
  { store, now }: Deps,
  scope: Scope,
  no: string,
  reason: string,
): Promise<TrainingSession | undefined> =>
  store.trainingSessions.update(
    scope,
    no,
    (old) => {
      requirePlanned(old);
      const closed = { by: scope.actor.id, at: now(), note: reason };
      return {
        record: { ...old, state: 'cancelled', sequence: old.sequence + 1, closed },
        action: 'cancelled',
        reason,
        changes: [{ path: '/state', old: old.state, new: 'cancelled' }],
      };
    },
    async (session, record) => {
      for (const draw of drawsOf(record)) await store.draws.settle(session, draw, false);
    },
  );
