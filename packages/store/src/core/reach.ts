/** Query filters that limit reads to a scope's records, and to an auditor's period. */
import { type Action, type Owner, reachOf } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';

/**
 * The tenant and customer whose records the action may read, or undefined if there are none. System actors need no
 * permission and read within their scope.
 */
export const reach = (scope: Scope, action: Action): Owner | undefined => {
  const { tenant, customer, actor } = scope;
  if (actor.role === 'system') return { tenant, ...(customer === undefined ? {} : { customer }) };
  return reachOf(scope, action);
};

/** Leaves a site's contact the records whose site, or one of whose sites, lists them. Empty for everybody else. */
export const atOwnSites = ({ siteContact }: Pick<Scope, 'siteContact'>, path: string): object =>
  // Negated twice, so that it does not replace a filter of the same path.
  siteContact ? { $nor: [{ [path]: { $nin: siteContact.sites } }] } : {};

/** An instant as a sort key. Fifteen digits last beyond the year 30000. */
export const positionAt = (at: number): string => String(Math.max(at, 0)).padStart(15, '0');

type Bounds<T> = { $gte: T; $lt: T };

/**
 * A filter that limits a time field to the scope's period, in that field's format. Empty if the scope has no period.
 */
export const inPeriod = <F extends string, T>(
  { period }: Pick<Scope, 'period'>,
  field: F,
  write: (at: number) => T,
): { [K in F]?: Bounds<T> } | Record<never, never> =>
  period === undefined ? {} : { [field]: { $gte: write(period.from), $lt: write(period.to) } };

export const asIs = (at: number): number => at;
