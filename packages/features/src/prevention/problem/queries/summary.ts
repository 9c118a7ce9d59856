/** Root causes and the effect of actions, for a report that the customer reads. */
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { type CauseCategory, causeCategories, type EffectCheck, type Problem } from '../rules.ts';

export type ProblemFact = {
  no: string;
  /** Of the contract's first incident. */
  title: string;
  incidents: string[];
  category?: CauseCategory | undefined;
  /** What the vendor wrote for customers. */
  statement?: string | undefined;
  actions: { no: string; kind: Problem['actions'][number]['kind']; what: string; done: boolean }[];
  /** Of the last check; absent before the first. */
  effect?: EffectCheck['result'] | undefined;
};

export type ProblemSummary = {
  problems: ProblemFact[];
  byCategory: { category: CauseCategory; count: number }[];
};

/** The problems with an incident of the contract in the period, as of `asOf`. It holds nothing of another customer. */
export const problemSummary = async (
  store: Pick<Store, 'problems' | 'improvements'>,
  { tenant, requestId }: Scope,
  contract: Pick<Contract, 'id' | 'customer'>,
  { from, to }: Span,
  asOf: number,
): Promise<ProblemSummary> => {
  const scope: Scope = { tenant, requestId, customer: contract.customer, actor: systemActor };
  const [all, improvements] = await Promise.all([
    store.problems.list(scope),
    store.improvements.list(scope, { contract: contract.id }),
  ]);
  const problems = all.items.toReversed().flatMap((problem): ProblemFact | [] => {
    const own = problem.incidents.filter(
      (one) =>
        one.contract === contract.id && from <= one.openedAt && one.openedAt < to && one.linkedAt <= asOf,
    );
    if (!own[0]) return [];
    const actions = problem.actions.flatMap(({ no, kind }) => {
      const action = improvements.items.find((one) => one.no === no && one.openedAt <= asOf);
      if (!action) return [];
      return { no, kind, what: action.what, done: action.state === 'done' && (action.closedAt ?? 0) <= asOf };
    });
    return {
      no: problem.no,
      title: own[0].title,
      incidents: own.map(({ no }) => no),
      actions,
      category: problem.causes.findLast(({ at }) => at <= asOf)?.category,
      statement: problem.statement,
      effect: problem.checks.findLast(({ at }) => at <= asOf)?.result,
    };
  });
  const byCategory = causeCategories
    .map((category) => ({ category, count: problems.filter((one) => one.category === category).length }))
    .filter(({ count }) => count > 0);
  return { problems, byCategory };
};
