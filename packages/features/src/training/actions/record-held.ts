/** Records a training that has been held, with its price or its use of the allowance. */
import { contractForService } from '@perennial/domain/contract/for-service';
import { invalidField } from '@perennial/domain/errors';
import { listPeople } from '@perennial/domain/people/list';
import type { Scope } from '@perennial/domain/scope/rules';
import { instantOn } from '@perennial/domain/time/dates';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import type { Draw } from '@perennial/store/entitlement/draws';
import { authorOf } from '../../people/actions/name-of.ts';
import { chargeFor, contractToCharge, priceOf } from '../../statement/actions/price.ts';
import type { NewHeldTraining } from '../model.ts';
import type { HeldTraining } from '../rules.ts';
import type { TrainingDeps } from './deps.ts';

type Deps = Pick<TrainingDeps, 'store' | 'now'>;

export const drawOfHeld = ({ tenant, no, customer, openedAt, countsAt, hours }: HeldTraining): Draw => ({
  tenant,
  no,
  customer,
  openedAt,
  deliveredAt: countsAt,
  metered: true,
  hours,
  work: { service: 'training', kind: 'training' },
});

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

export const recordHeld = async (deps: Deps, scope: Scope, body: NewHeldTraining): Promise<HeldTraining> => {
  const { store, now } = deps;
  const { customer, title, heldOn, hours, price, currency } = body;
  if (!(await store.registers.get(scope, 'customers', customer)))
    throw invalidField('/customer', 'unknown', msg('customer.notFound', { customer }));
  const [{ timeZone = defaultTimeZone } = {}] = await store.contracts.list({ ...scope, customer });
  const countsAt = instantOn(timeZone, heldOn);
  if (countsAt > now()) throw invalidField('/heldOn', 'range', msg('statement.future'));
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
    attendees,
    by,
    state: 'held',
    openedAt: now(),
  } as const;
  const record = await store.heldTrainings.create(scope, draft, 'recorded', async (session, held) => {
    if (price === undefined) return store.draws.settle(session, drawOfHeld(held), true);
    const charge = chargeFor(held, await contractToCharge(deps, scope, held, currency), { price }, now());
    await (await store.accountItems.within(session)).insertAll(scope, [charge], 'recorded');
  });
  // A repeat returns the first record, which must not pass for one with other hours or another price.
  if (
    record.hours !== hours ||
    (price !== undefined && (await priceOf(store, scope, record.no))?.amount !== price)
  )
    throw invalidField('/title', 'duplicate', msg('training.recordedAlready', { no: record.no }));
  return record;
};
