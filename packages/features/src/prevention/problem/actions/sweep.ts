/** Proposes a problem for every P1 and every recurring fault, and checks the resolved problems. Safe to repeat. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { proposalsOf } from '../rules/detect.ts';
import { newProblem, settled, withIncidents } from '../rules/steps.ts';
import { problemLimits, recurring } from '../rules.ts';
import { checkEffect, type ProblemDeps } from './check.ts';
import { followCorrections } from './follow-corrections.ts';

const propose = async ({ store, now }: ProblemDeps, scope: Scope): Promise<void> => {
  await followCorrections(store, scope);
  const from = now() - recurring.days * dayMs;
  const recent = await store.problemReads.incidentsIn(scope.tenant, { from, to: now() + 1 });
  if (recent.length === 0) return;
  const known = await store.problemReads.relevant(scope.tenant, from);
  for (const { origin, key, incidents, joins } of proposalsOf(recent, known)) {
    if (joins === undefined) {
      const head = { state: 'proposed', origin, key, title: incidents[0]?.title ?? key } as const;
      await store.problems.create(
        scope,
        newProblem(head, incidents.slice(0, problemLimits.incidents), now()),
        'proposed',
      );
      continue;
    }
    await store.problems.update(scope, joins, (old) => {
      if (old.rev !== known.find(({ no }) => no === joins)?.rev) return undefined;
      const changes = [{ path: '/incidents', old: null, new: incidents.map(({ no }) => no) }];
      return { record: settled(withIncidents(old, incidents, now())), action: 'linked', changes };
    });
  }
};

/** One failure does not block the other problems or vendors. */
export const sweepProblems = async (deps: ProblemDeps & Pick<UseCaseDeps, 'logger'>): Promise<void> => {
  const { store, logger } = deps;
  const scopeOf = (tenant: string): Scope => ({ tenant, actor: systemActor, requestId: 'problems' });
  // First, so that a recurrence goes to its own problem and proposes no new one.
  for (const problem of await store.problems.allOpen())
    await checkEffect(deps, scopeOf(problem.tenant), problem).catch((err: unknown) =>
      logger.warn({ err, tenant: problem.tenant, no: problem.no }, 'failed to check the problem; will retry'),
    );
  for (const tenant of await store.digests.tenants())
    await propose(deps, scopeOf(tenant)).catch((err: unknown) =>
      logger.warn({ err, tenant }, 'failed to propose problems; will retry'),
    );
};
