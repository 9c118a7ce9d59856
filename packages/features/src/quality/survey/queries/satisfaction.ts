import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { type Satisfaction, satisfactionOf } from '../rules/summary.ts';

/** Of the contract's surveys that were sent within [from, to). Answers never change, so the same `asOf` gives the same result. */
export const satisfactionSummary = async (
  { surveys }: { surveys: Pick<Store['surveys'], 'list'> },
  scope: Scope,
  contract: string,
  { from, to }: { from: number; to: number },
  asOf: number,
): Promise<Satisfaction> => {
  const { items } = await surveys.list(scope, { contract });
  return satisfactionOf(
    items.filter(({ openedAt }) => from <= openedAt && openedAt < to),
    asOf,
  );
};
