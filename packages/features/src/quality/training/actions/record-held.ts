/** Records a training that has been held, with its price or its use of the allowance. */

import { contractForService } from '@perennial/domain/contracts/contract/for-service';
import { invalidField } from '@perennial/domain/errors';
import { listPeople } from '@perennial/domain/platform/people/list';
import type { Scope } from '@perennial/domain/scope/rules';
import { instantOn } from '@perennial/domain/time/dates';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import type { Draw } from '@perennial/store/contracts/entitlement/draws';
import { priceOf } from '../../../billing/statement/actions/price.ts';
import { authorOf } from '../../../platform/people/actions/name-of.ts';
import type { NewHeldTraining } from '../model.ts';
import type { HeldTraining } from '../rules.ts';
import { recordAttendance } from './attendance.ts';
import type { TrainingDeps } from './deps.ts';

type Deps = Pick<TrainingDeps, 'store' | 'now'>;

export const drawOfHeld = ({
  tenant,
  no,
  customer,
  openedAt,
  countsAt,
  hours,
  ticket,
}: HeldTraining): Draw => ({
  tenant,
  no,
  customer,
  openedAt,
  deliveredAt: countsAt,
  metered: true,
  hours,
  ...(ticket !== undefined && { serviceRequest: { no: ticket, customer } }),
  work: { service: 'training', kind: 'training' },
});

type Attendee = HeldTraining['attendees'][number];

/** Two people of the register may share a name. */
const isSamePerson = (a: Attendee, b: Attendee): boolean =>
  a.person !== undefined && b.person !== undefined ? a.person === b.person : a.name === b.name;

const attendeesOf = async (
  { store }: Deps,
  scope: Scope,
  { customer, people = [], names = [] }: NewHeldTraining,
): Promise<HeldTraining['attendees']> => {
  if (people.length + names.length === 0)
    throw invalidField('/names', 'required', msg('training.nobodyAttended'));
  const listed = listPeople(await store.registers.customerPeople(scope, customer));
  const picked = people.map((person, i) => {
    const found = listed.find(({ id }) => id === person);
    if (!found)
      throw invalidField(`/people/${i}`, 'unknown', msg('training.notOfCustomer', { person, customer }));
    return { name: found.name, person };
  });
  return [...picked, ...names.map((name) => ({ name }))];
};

/** The customer, the title and the day identify a training. Recording it again adds those who were missing. */
export const recordHeld = async (deps: Deps, scope: Scope, body: NewHeldTraining): Promise<HeldTraining> => {
  const { store, now } = deps;
  const { customer, title, heldOn, hours, price, currency, ticket } = body;
  if (!(await store.registers.get(scope, 'customers', customer)))
    throw invalidField('/customer', 'unknown', msg('customer.notFound', { customer }));
  const [{ timeZone = defaultTimeZone } = {}] = await store.contracts.list({ ...scope, customer });
  const countsAt = instantOn(timeZone, heldOn);
  const terms = contractForService(await store.contracts.allInForce(scope, customer, countsAt), 'training');
  if ((price ?? hours) === undefined && terms?.services?.training.entitlement.unit === 'hours')
    throw invalidField('/hours', 'required', msg('training.hoursCount'));
  const [attendees, by] = [await attendeesOf(deps, scope, body), await authorOf(store, scope)];
  const draft = {
    customer,
    title,
    heldOn,
    countsAt,
    hours,
    ticket,
    attendees,
    by,
    state: 'held',
    openedAt: now(),
  } as const;
  const record = await store.heldTrainings.create(scope, draft, 'recorded', async (session, held) => {
    await recordAttendance(
      deps,
      session,
      scope,
      { held: { at: countsAt, path: '/heldOn' }, attendees: [] },
      {
        draws: [drawOfHeld(held)],
        price: price === undefined ? undefined : { work: held, amount: price, currency },
      },
    );
  });
  // A repeat returns the first record, which must not pass for one with other hours or another price.
  if (
    (hours !== undefined && record.hours !== hours) ||
    (price !== undefined && (await priceOf(store, scope, record.no))?.amount !== price)
  )
    throw invalidField('/title', 'duplicate', msg('training.recordedAlready', { no: record.no }));
  const completed = await store.heldTrainings.update(scope, record.no, (old) => {
    const missing = attendees.filter((one) => !old.attendees.some((known) => isSamePerson(known, one)));
    if (missing.length === 0) return undefined;
    return { record: { ...old, attendees: [...old.attendees, ...missing] }, action: 'updated' };
  });
  return completed ?? record;
};
