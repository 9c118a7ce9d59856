import type { Scope } from '@perennial/domain/scope/rules';
import { dueAt } from '../rules/trace.ts';
import type { Regulation } from '../rules.ts';

/** A customer does not learn who else is concerned. */
export const withDueAt = (
  regulation: Regulation,
  { customer }: Pick<Scope, 'customer'> = {},
): Regulation & { dueAt: number } => ({
  ...regulation,
  changes: regulation.changes.filter((one) => one.customer === (customer ?? one.customer)),
  dueAt: dueAt(regulation),
});
