import { isDeepStrictEqual } from 'node:util';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { settled } from '../rules/steps.ts';
import type { Incident, Problem } from '../rules.ts';

const placesOf = (incidents: readonly Incident[]) =>
  incidents.map(({ no, site, module }) => ({ no, site, module }));

/** Removes refiled tickets and false alarms from problems, and updates the others' sites and modules. Dismisses a proposal that has none left. */
export const followCorrections = async (store: Store, scope: Scope): Promise<void> => {
  const refiled = await store.tickets.staffOnly(scope.tenant);
  for (const problem of await store.problemReads.correctable(scope.tenant, refiled)) {
    const current = placesOf(await store.problemReads.incidentsOf(problem));
    const isAlarm = problem.state === 'proposed' && problem.origin === 'p1';
    const falseAlarms = isAlarm ? await store.problemReads.falseAlarmsOf(problem) : [];
    const incidents = problem.incidents
      .filter(({ no }) => !refiled.has(no) && !falseAlarms.some((one) => one.no === no))
      .map((one) => ({ ...one, ...current.find(({ no }) => no === one.no) }));
    const change = { path: '/incidents', old: placesOf(problem.incidents), new: placesOf(incidents) };
    if (isDeepStrictEqual(change.old, change.new)) continue;
    const state = problem.state === 'proposed' && incidents.length === 0 ? 'dismissed' : problem.state;
    const record: Problem = settled({ ...problem, state, incidents });
    await store.problems.update(scope, problem.no, ({ rev }) =>
      rev === problem.rev ? { record, action: 'edit', changes: [change] } : undefined,
    );
  }
};
