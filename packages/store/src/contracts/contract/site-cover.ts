/** When each site of a customer belonged to one of its contracts. */
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { effectiveAt, endOf, startOf } from './effective.ts';

type Span = { from: number; to: number };
type Version = { id: string; version: number; effectiveFrom: number; createdAt: number; contract: Contract };

/** Neither member looks at the contract's own term. */
export type SiteCover = {
  spansOf(site: string): Span[];
  /** At an instant, or at any time of a span. */
  has(site: string, when: number | Span): boolean;
};

/**
 * `versions` are those of all the customer's contracts, oldest first. Another contract takes a site away only from when it was
 * entered, so that back-dating it excuses no outage.
 */
export const siteCoverOf = (versions: readonly Version[], id: string): SiteCover => {
  const own = versions.filter((one) => one.id === id);
  const others = [
    ...Map.groupBy(
      versions.filter((one) => one.id !== id),
      (one) => one.id,
    ).values(),
  ];
  const namedByOthers = (at: number): string[] =>
    others.flatMap((all) => {
      const contract = effectiveAt(
        all.filter(({ createdAt }) => createdAt <= at),
        at,
      )?.contract;
      return contract && startOf(contract) <= at && at < endOf(contract) ? (contract.sites ?? []) : [];
    });
  const changes = versions.flatMap((one) => [
    one.effectiveFrom,
    one.createdAt,
    startOf(one.contract),
    endOf(one.contract),
  ]);
  const edges = [-Infinity, ...new Set(changes.sort((a, b) => a - b))];
  const stages = edges.map((from, i) => ({
    from,
    to: edges[i + 1] ?? Infinity,
    named: (effectiveAt(own, from) ?? own[0])?.contract.sites,
    taken: namedByOthers(from),
  }));
  const spansOf = (site: string): Span[] => {
    const spans: Span[] = [];
    for (const { from, to, named, taken } of stages) {
      if (named ? !named.includes(site) : taken.includes(site)) continue;
      const last = spans.at(-1);
      if (last?.to === from) last.to = to;
      else spans.push({ from, to });
    }
    return spans;
  };
  return {
    spansOf,
    has(site, when) {
      const { from, to } = typeof when === 'number' ? { from: when, to: when + 1 } : when;
      return spansOf(site).some((span) => span.from < to && from < span.to);
    },
  };
};
