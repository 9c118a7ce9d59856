/** The proof of a run whose target is MySQL. The delivered rows are read there, and compared with their hashes. */

import { copyCounters } from '@perennial/connectors/database/delivery/mirror';
import { mirrorState } from '@perennial/connectors/database/delivery/mirror-state';
import type { Jobs } from '@perennial/domain/migration/job/rules';
import { evidenceOf } from '@perennial/domain/migration/message';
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

export const proveDelivery = async (deps: StepDeps, run: OpenRun, asked: Asked): Promise<Proof> => {
  const { stage, delivered, tables } = await mirrorState(run.target);
  return withPort(run, async (port): Promise<Proof> => {
    const successor = await port.successor(run.run);
    if (!delivered || successor) {
      const why = successor
        ? evidenceOf('deliver.replaced', { no: numberOf(successor) })
        : await whyUndelivered(deps, asked);
      return { measured: [], results: [{ level: 'L2', id: 'delivery', verdict: 'inconclusive', ...why }] };
    }
    // The proof of the sequences reads the mirror.
    await copyCounters(run.target, await port.describe(Object.keys(delivered)));
    const checks = deliveryChecks(delivered, await port.readBack(run.run));
    const compared =
      asked.deep && stage === 'cleared'
        ? await compareSource(run, port, tables, await fixedRows(deps, asked))
        : [];
    return {
      results: [...checks, ...compared],
      measured: [
        { load: loadName, part: 'delivery', table: '', at: Date.now(), checks: checks.map(reportCheck) },
      ],
    };
  });
};
