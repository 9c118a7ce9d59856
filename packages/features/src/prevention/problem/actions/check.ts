/** Checks whether the incidents of a resolved problem have stopped. */

import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import { availabilityAt } from '../../monitor/queries/availability.ts';
import { availabilityOf } from '../../monitor/rules/intervals.ts';
import { problemMessages } from '../messages.ts';
import { doubtOf, type Exposure, recurrencesOf } from '../rules/detect.ts';
import { settled, withIncidents } from '../rules/steps.ts';
import { type EffectCheck, type Incident, type Problem, problemLimits } from '../rules.ts';

export type ProblemDeps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };

/** A site is active if it opened any ticket, or if monitoring measured it for most of the time. */
const exposureOf = async (
  { store }: ProblemDeps,
  scope: Scope,
  linked: readonly Incident[],
  span: { from: number; to: number },
): Promise<Exposure> => {
  const exposure = { underContract: true, active: true };
  for (const [id, customer] of new Map(linked.map(({ site, customer }) => [site, customer]))) {
    if (id === unknownPlace) {
      exposure.active = false;
      continue;
    }
    for (const at of [span.from, span.to - 1])
      if (!(await store.contracts.inForce(scope, customer, at, id))) exposure.underContract = false;
    if (await store.problemReads.hasTickets(scope.tenant, id, span)) continue;
    const site = await store.registers.get(scope, 'sites', id);
    const [watched] = await availabilityAt(store, scope, site ? [site] : [], span, { now: span.to });
    const { percent, unknownMs } = availabilityOf(watched?.intervals ?? []);
    if (percent === undefined || unknownMs * 2 > span.to - span.from) exposure.active = false;
  }
  return exposure;
};

/** A recurrence reopens the problem at once. Otherwise it is judged when its observation ends. */
export const checkEffect = async (deps: ProblemDeps, scope: Scope, problem: Problem): Promise<void> => {
  const { store, consoleUrl } = deps;
  const { tenant, no, title, rev, observation, owner = '' } = problem;
  if (problem.state !== 'resolved' || !observation) return;
  const now = deps.now();
  const span = { from: observation.from, to: now };
  const [linked, since] = await Promise.all([
    store.problemReads.incidentsOf(problem),
    store.problemReads.incidentsIn(tenant, span),
  ]);
  // A monitor that fails again uses its earlier ticket.
  const outages = await store.outages.within(tenant, [...new Set(linked.map(({ site }) => site))], span);
  const failedAgain = linked.filter((one) =>
    outages.some(({ ticket, from }) => ticket === one.no && from >= span.from),
  );
  const again = [
    ...failedAgain,
    ...recurrencesOf(problem, linked, since).filter((one) => !failedAgain.some(({ no }) => no === one.no)),
  ];
  if (again.length === 0 && now < observation.until) return;
  const reason =
    again.length > 0
      ? undefined
      : doubtOf(problem, linked, since, await exposureOf(deps, scope, linked, span));
  const result = again.length > 0 ? 'recurred' : reason ? 'inconclusive' : 'effective';
  const check: EffectCheck = {
    from: span.from,
    at: now,
    result,
    reason,
    recurrences: again.map((one) => one.no),
  };
  const room = problemLimits.incidents - problem.incidents.length;
  const next: Record<typeof result, Problem> = {
    effective: { ...problem, state: 'closed', observation: undefined },
    recurred: {
      ...withIncidents(problem, again.slice(0, failedAgain.length + room), now),
      state: 'investigating',
      observation: undefined,
    },
    // The observation goes on, and is judged again when it has lasted twice as long.
    inconclusive: { ...problem, observation: { from: span.from, until: now + (now - span.from) } },
  };
  const deliveries = notify({
    id: `problem/${tenant}/${no}/${rev}`,
    tenant,
    about: no,
    event: 'reminder',
    now,
    to: await staffOrLeads(store, scope, [owner]),
    text: ({ locale }) => {
      const t = problemMessages(locale);
      const why = reason ? t(`reason.${reason}`) : check.recurrences.join(', ');
      return {
        subject: t('mail.checked', { no, result: t(`result.${result}`) }),
        text: [title, why, `${consoleUrl}/problems/${no}`].filter(Boolean).join('\n\n'),
      };
    },
  });
  await store.problems.update(scope, no, (old) =>
    old.rev === rev
      ? {
          record: settled({ ...next[result], checks: [...old.checks, check] }),
          action: 'checked',
          deliveries,
          changes: [{ path: `/checks/${old.checks.length}`, old: null, new: result }],
        }
      : undefined,
  );
};
