/** Finds what was changed in the target while the reconciliation awaited its signature. */
import { mirrorState } from '@perennial/connectors/database/delivery/mirror-state';
import { tablesChanged } from '@perennial/connectors/database/reload/changed';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { evidenceOf, explained } from '@perennial/domain/delivery/migration/message';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import { signedRowsCheck } from '@perennial/domain/delivery/migration/run/sign-off';
import { type CheckResult, checkId } from '@perennial/domain/delivery/migration/verdict/rules';
import { evidenceIn, msg, type Text } from '@perennial/messages/message';
import { briefEvidence } from '../../platform/flow/capped.ts';
import { deliveryChecks } from './delivery/checks.ts';
import { withPort } from './delivery/mirror.ts';
import type { StepDeps } from './deps.ts';
import { stepOfTarget } from './open-run.ts';
import { allLoads } from './reload/earlier-loads.ts';
import type { OpenTarget } from './run-context.ts';
import { passed, stepResultOf, stopped } from './step-result.ts';

const changed = (name: string, why: Text): CheckResult => ({
  level: 'L2',
  id: checkId(signedRowsCheck, name),
  verdict: 'failed',
  ...evidenceOf('reload.notAsSigned', { why }),
});

const inMysql = async (
  open: OpenTarget,
  delivered: Record<string, number>,
  signal: AbortSignal,
): Promise<CheckResult[]> =>
  deliveryChecks(delivered, await withPort(open, (port) => port.readBack(open.run), signal))
    .filter(({ verdict }) => verdict !== 'passed')
    .map((check) => changed(check.id, evidenceIn(briefEvidence(check))));

const inPostgres = async (open: OpenTarget): Promise<CheckResult[]> => {
  const loads = (await allLoads(open)).filter(({ run }) => run === open.run);
  const tables = await tablesChanged(open.target, open.run, loads, writtenTables(open.plan));
  return tables.map((table) => changed(table, msg('reload.rowsDiffer', { table })));
};

/** Does not open the source, which may have been shut down by now. */
export const checkTarget =
  (deps: StepDeps): MigrationStepActivities['checkTarget'] =>
  (of) =>
    stepOfTarget(deps, of, async (open, { signal }) => {
      const mirror = open.plan.target.kind === 'mysql' ? await mirrorState(open.target) : undefined;
      if (mirror && !mirror.delivered) return stopped(explained('deliver.stagingGone', { no: of.no }));
      const checks = await (mirror?.delivered ? inMysql(open, mirror.delivered, signal) : inPostgres(open));
      return checks.length === 0 ? passed() : stepResultOf(checks);
    });
