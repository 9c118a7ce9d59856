/** Loads a mapping as its unedited draft, and returns what its signers would read. A run into MySQL has a cutover. */
import { loadSummary } from '@perennial/compose/summary/migration';
import { draftFromMapping } from '@perennial/domain/delivery/migration/draft/from-mapping';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { reconciliationOf } from '@perennial/domain/delivery/migration/reconciliation/compose';
import { termsOf } from '@perennial/domain/delivery/migration/run/terms/rules';
import { policies } from '@perennial/domain/platform/approval/policies';
import { type Database, draftedRun } from '../../testing/target-world.ts';

const placeholder = `{ version: 3, name: a, site: a, plainTables: [a], verify: { level: L2 }, loadOnly: true, approvals: { load: change },
  source: { kind: postgres, connection: env:OLD }, target: { kind: postgres, connection: env:NEW } }`;

export const accountedRun = async (
  from: Database,
  to: Database,
  mapping: object | string,
  edit: Partial<Plan> = {},
) => {
  const run = await draftedRun(from, to, 'public', placeholder);
  const { jobs, job } = run.asking;
  const { source, target } = run.plan;
  const draft = draftFromMapping(
    await jobs.introspect({ database: source }, job),
    await jobs.introspect({ database: target, asTarget: true }, job),
    { source, target, loadOnly: to.kind !== 'mysql' },
    { text: typeof mapping === 'string' ? mapping : JSON.stringify(mapping) },
  );
  if ('faults' in draft) throw new Error(JSON.stringify(draft.faults));
  const plan = { ...draft.plan, ...edit };
  run.plan = plan;
  const refused = await run.step('probe');
  const stops = refused.length > 0 ? refused : await run.load();
  const reconciliation = reconciliationOf(plan, run.measured);
  const { changes } = loadSummary({
    no: 'M-1',
    site: 'Ningbo',
    run: { terms: termsOf(plan), risks: [] },
    plan,
    policy: policies.change,
    rows: undefined,
    scope: undefined,
    totals: [],
    reconciliation,
    cost: { held: [] },
  }).en;
  return {
    run,
    stops,
    reconciliation,
    leading: changes.filter((line) => !/^The migration ends|^You keep working/.test(line)),
  };
};
