import { checkPlan } from '@perennial/domain/delivery/migration/check/check';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { withPlan } from '../open-run.ts';
import { factsOf } from '../probe.ts';
import type { Database } from './target-world.ts';

/** The findings of `migrate validate` whose message code starts with `prefix`, for a plan of `draftedRun`. */
export const findingsOf = (plan: Plan, [from, to]: [Database, Database], prefix: string): Promise<string[]> =>
  withPlan(
    { resolveSecret: async (name) => (name === 'env:OLD' ? from.url : to.url) },
    { tenant: 'test', no: 'check' },
    plan,
    async (run) =>
      checkPlan(plan, await run.sourceInfo(), await run.targetInfo(), await factsOf(run))
        .filter(({ messageCode }) => messageCode?.startsWith(prefix))
        .map(({ code, message }) => `${code}: ${message}`),
  );
