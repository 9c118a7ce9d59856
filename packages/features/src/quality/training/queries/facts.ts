/** Reads what the competence of people is computed from. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Person } from '@perennial/domain/customers/register/schema';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import { may } from '@perennial/domain/platform/access/policy';
import { isPending } from '@perennial/domain/platform/people/roles';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { dayAt, startOfDay } from '@perennial/domain/time/china';
import { msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { asOf } from '../../document/rules/steps.ts';
import type { CompetenceQuery } from '../model.ts';
import { type Standing, standingsAt, type TrainingFacts } from '../rules/competence.ts';

export type TrainingStore = Pick<Store, 'identity' | 'documents' | 'courses' | 'assignments'> & {
  registers: Pick<Store['registers'], 'get' | 'list'>;
};

type Filter = Pick<CompetenceQuery, 'customer' | 'staff' | 'person' | 'item'>;

/** The people in the scope, with the roles of their grants added to those of the register. */
export const membersOf = async (
  { registers, identity }: Pick<TrainingStore, 'registers' | 'identity'>,
  scope: Scope,
  now: number,
  { person, customer, staff }: Filter = {},
): Promise<Person[]> => {
  const vendor = vendorOf(scope);
  const [people, grants] = await Promise.all(
    person === undefined
      ? [everyItem<Person>((page) => registers.list(vendor, 'people', page)), identity.grants.list(vendor)]
      : [
          registers.get(vendor, 'people', person).then((one) => (one ? [one] : [])),
          identity.grants.ofPerson(vendor, person),
        ],
  );
  const held = Map.groupBy(
    grants.filter((grant) => isPending(grant, now) && grant.from <= now),
    (grant) => grant.person,
  );
  return people
    .filter((one) => [scope.customer, customer].every((id) => id === undefined || id === one.customer))
    .filter((one) => !staff || one.customer === undefined)
    .map((one) => ({
      ...one,
      roles: [...new Set([...one.roles, ...(held.get(one.id) ?? []).map(({ role }) => role)])],
    }));
};

export const trainingFacts = async (
  store: TrainingStore,
  scope: Scope,
  now: number,
  filter: Filter = {},
): Promise<TrainingFacts<Person>> => {
  const vendor = vendorOf(scope);
  const { person, item } = filter;
  const customer = scope.customer ?? filter.customer;
  const [people, documents, courses, assignments] = await Promise.all([
    membersOf(store, scope, now, filter),
    store.documents.list(vendor),
    store.courses.list(vendor),
    store.assignments.list(vendor, { person, item, customer }),
  ]);
  const ids = (person ?? customer) === undefined ? undefined : people.map(({ id }) => id);
  return {
    people,
    documents: documents.items.map((one) => asOf(one, now)),
    courses: courses.items,
    assignments: assignments.items,
    records: await store.identity.training.find(vendor, { people: ids, course: item }),
  };
};

/** The standings now, or at the end of `date`. Without `competence.read`, the caller gets only their own. */
export const competenceOn = async (
  store: TrainingStore,
  scope: Scope,
  now: number,
  { date = dayAt(now), ...filter }: CompetenceQuery,
): Promise<Standing[]> => {
  if (date > dayAt(now)) throw invalidField('/date', 'range', msg('training.dateInFuture'));
  const at = Math.min(now, startOfDay(date) + dayMs - 1);
  if (!isWithinPeriod(scope, at))
    throw new DomainError('auth.forbidden', msg('training.outsidePeriod', { date }));
  const seesAll = scope.actor.kind === 'system' || may(scope, 'competence.read');
  const facts = await trainingFacts(
    store,
    scope,
    now,
    seesAll ? filter : { ...filter, person: scope.actor.id },
  );
  return standingsAt(facts, at, at === now).filter(({ item }) => item === (filter.item ?? item));
};
