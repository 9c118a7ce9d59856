/** The proof of a run whose target is MySQL. The delivered rows are read there, and compared with their hashes. */

import type { TargetPort } from '@perennial/connectors/database/delivery/cutover-port';
import { copyCounters } from '@perennial/connectors/database/delivery/mirror';
import { type MirrorState, mirrorState } from '@perennial/connectors/database/delivery/mirror-state';
import type { Jobs } from '@perennial/domain/delivery/migration/job/rules';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { checkId } from '@perennial/domain/delivery/migration/verdict/rules';
import { deliveryChecks } from '../migration/delivery/checks.ts';
import { compareSource } from '../migration/delivery/compare-source.ts';
import { numberOf, withPort } from '../migration/delivery/mirror.ts';
import type { StepDeps } from '../migration/deps.ts';
import { loadName } from '../migration/open-run.ts';
import { reportCheck } from '../migration/record-measured.ts';
import type { OpenRun } from '../migration/run-context.ts';
import { lastMeasured } from '../migration/scope.ts';

type Proof = Jobs['prove']['answers'];
type Asked = Jobs['prove']['asks'] & { tenant: string };

const fixedRows = async ({ reports }: StepDeps, { tenant, no }: Asked): Promise<Map<string, number>> =>
  new Map(
    (await reports.measured(tenant, no, 'table'))
      .filter(({ load, part }) => load === loadName && part === 'table')
      .map(({ table, held = [] }) => [
        table,
        held.reduce((sum, one) => sum + (one.state === 'fixed' ? one.rows : 0), 0),
      ]),
  );

const whyUndelivered = async (deps: StepDeps, asked: Asked): Promise<ReturnType<typeof evidenceOf>> =>
  (await lastMeasured(deps, asked, 'delivery'))
    ? evidenceOf('deliver.stagingGone', { no: asked.no })
    : evidenceOf('deliver.pending', {});

/** The ledger follows the source, and then the users. Once a closed run's capture has ended, it follows nobody. */
const liveChecks = async (
  run: OpenRun,
  port: TargetPort,
  { delivered = {}, unexplained = {} }: MirrorState,
): Promise<CheckResult[]> => {
  const cutover = port.cutover(run.run);
  const { tables, unsure } = await cutover.readBack();
  const isUncaptured = !(await cutover.gate()) && (await cutover.hasSwitched());
  return Object.entries(delivered).flatMap(([table, expected]): CheckResult[] => {
    const found = tables.find((one) => one.table === table);
    if (!found) return deliveryChecks({ [table]: expected }, []);
    const head = { level: 'L2', id: checkId('delivery', table) } as const;
    const [{ rows }, later, atEnd] = [found, found.changed + found.missing, unexplained[table]];
    if (later === 0)
      return [{ ...head, verdict: 'passed', ...evidenceOf('deliver.followed', { table, rows }) }];
    if (isUncaptured ? atEnd === undefined : unsure.includes(table))
      return [{ ...head, verdict: 'inconclusive', ...evidenceOf('deliver.unsure', { table }) }];
    if (!isUncaptured) return deliveryChecks({ [table]: rows }, [found]);
    return atEnd
      ? [{ ...head, verdict: 'failed', ...evidenceOf('deliver.unexplained', { table, rows: atEnd }) }]
      : [{ ...head, verdict: 'passed', ...evidenceOf('deliver.since', { table, rows, later }) }];
  });
};

export const proveDelivery = async (deps: StepDeps, run: OpenRun, asked: Asked): Promise<Proof> => {
  const state = await mirrorState(run.target);
  const { stage, delivered, tables } = state;
  const { loadOnly } = run.plan;
  return withPort(run, async (port): Promise<Proof> => {
    const successor = await port.successor(run.run);
    if (!delivered || successor) {
      const why = successor
        ? evidenceOf('deliver.replaced', { no: numberOf(successor) })
        : await whyUndelivered(deps, asked);
      return { measured: [], results: [{ level: 'L2', id: 'delivery', verdict: 'inconclusive', ...why }] };
    }
    // The proof of the sequences reads the mirror. Until a cutover, the mirror is the one that issues numbers.
    if (loadOnly || asked.inService)
      await copyCounters(run.target, await port.describe(Object.keys(delivered)));
    const checks = loadOnly
      ? deliveryChecks(delivered, await port.readBack(run.run))
      : await liveChecks(run, port, state);
    const compared =
      asked.deep && stage === 'cleared'
        ? await compareSource(run, port, tables, await fixedRows(deps, asked))
        : [];
    return {
      results: [...checks, ...compared],
      // A cutover's report has the counts of its freeze.
      measured: loadOnly
        ? [{ load: loadName, part: 'delivery', table: '', at: Date.now(), checks: checks.map(reportCheck) }]
        : [],
    };
  });
};
