/** What a customer's user may see of the vendor's documents and courses. Staff see everything. */

import { type Audience, coversCustomer, isInAudience } from '@perennial/domain/delivery/distribution/rules';
import { may } from '@perennial/domain/platform/access/policy';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import type { ControlledDocument, DocumentRevision } from '../../document/rules.ts';
import type { Course } from '../rules.ts';
import { membersOf, type TrainingStore } from './facts.ts';

export type Visibility = {
  /** Whether a document or course with this audience is, or once was, meant for the reader. */
  sees(item: string, audience: Audience): boolean;
  /** Empty if the reader may not know of the document. */
  revisionsOf(document: ControlledDocument): DocumentRevision[];
};

/** A customer's owner sees what any of the customer's people sees. */
export const visibilityOf = async (store: TrainingStore, scope: Scope, now: number): Promise<Visibility> => {
  const { customer, period } = scope;
  if (customer === undefined)
    return {
      sees: () => true,
      revisionsOf: ({ revisions }) =>
        revisions.filter(
          ({ edited, retiredAt = Infinity }) => !period || (edited.at < period.to && period.from < retiredAt),
        ),
    };
  const person = may(scope, 'competence.read') ? undefined : scope.actor.id;
  const [people, { items }] = await Promise.all([
    membersOf(store, scope, now, { person }),
    store.assignments.list(vendorOf(scope), { person, customer }),
  ]);
  const assignments = Map.groupBy(items, ({ item }) => item);
  const periodsOf = (item: string, audience: Audience): { from: number; to?: number }[] => {
    const isMeant =
      people.some((one) => isInAudience(audience, one)) ||
      (coversCustomer(audience, customer) && (person === undefined || audience.roles.length === 0));
    const stored = (assignments.get(item) ?? []).flatMap(({ periods }) => periods);
    return isMeant ? [...stored, { from: now }] : stored;
  };
  return {
    sees: (item, audience) => periodsOf(item, audience).length > 0,
    revisionsOf({ no, audience, revisions }) {
      const periods = periodsOf(no, audience);
      return revisions.filter(({ effectiveAt = Infinity, retiredAt = Infinity }) =>
        periods.some(({ from, to = Infinity }) => effectiveAt < to && from < retiredAt),
      );
    },
  };
};

export const visibleCourses = async (store: Store, scope: Scope, now: number): Promise<Course[]> => {
  const { sees } = await visibilityOf(store, scope, now);
  const [{ items }, sessions] = await Promise.all([
    store.courses.list(vendorOf(scope)),
    scope.customer === undefined ? undefined : store.trainingSessions.list(scope),
  ]);
  return items.filter(
    ({ id, audience }) => sees(id, audience) || sessions?.items.some((one) => one.course === id),
  );
};
