import type { Release } from '@perennial/domain/delivery/release/rules';
import { invalid } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

const visibleOf = async (store: Store, scope: Scope, numbers: string[]): Promise<string[]> => {
  const found = await Promise.all(numbers.map((no) => store.tickets.get(scope, no)));
  return numbers.filter((_, i) => found[i]);
};

/** @throws DomainError `request.invalid` with every unknown number. */
export const requireTickets = async (store: Store, scope: Scope, { fixes = [] }: Release): Promise<void> => {
  const known = await visibleOf(store, vendorOf(scope), fixes);
  const errors = fixes.flatMap((no, i) =>
    known.includes(no) ? [] : { path: `/fixes/${i}`, code: 'unknown', ...msg('ticket.notFound', { no }) },
  );
  if (errors.length > 0) throw invalid(errors);
};

/** The store returns no `fixes` to a customer. This adds its own tickets among them. */
export const withOwnFixes = async (store: Store, scope: Scope, release: Release): Promise<Release> => {
  if (scope.customer === undefined) return release;
  const fixes = await visibleOf(
    store,
    scope,
    (await store.releases.get(vendorOf(scope), release))?.fixes ?? [],
  );
  return fixes.length === 0 ? release : { ...release, fixes };
};
