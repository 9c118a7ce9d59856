/** Keeps a run from delivering again what another one has delivered, and measures what it replaces. */

import { mirrorState } from '@perennial/connectors/database/delivery/mirror-state';
import type { DeliveredPart, DeliveryPort, Problem } from '@perennial/connectors/database/delivery/port';
import {
  compareWithReplaced,
  countRepeated,
  countStaged,
} from '@perennial/connectors/database/delivery/staged-rows';
import type { DeliveryFacts, PlanFacts } from '@perennial/domain/delivery/migration/check/rules';
import { explained } from '@perennial/domain/delivery/migration/message';
import { plansWriting } from '@perennial/domain/delivery/migration/plan/shared-tables';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import type { ReplacedRows } from '@perennial/domain/delivery/migration/reconciliation/rules';
import type { OpenTarget } from '../run-context.ts';
import { loadOf, numberOf, replacedLoads, withPort } from './mirror.ts';
import { originOf, type StagedPart } from './parts.ts';
import { refusedSmokeChecks } from './smoke.ts';

const hasRows = async (part: DeliveredPart): Promise<boolean> => {
  for await (const rows of part.read()) if (rows.length > 0) return true;
  return false;
};

/** What other runs have delivered into the plan's tables, and this one leaves in place. */
const keptParts = async (run: OpenTarget, port: DeliveryPort): Promise<DeliveredPart[]> => {
  const own = [loadOf(run), ...replacedLoads(run, await mirrorState(run.target))];
  const kept: DeliveredPart[] = [];
  for (const part of await port.delivered())
    if (!own.includes(part.run) && plansWriting(run.plan, part.table).length > 0 && (await hasRows(part)))
      kept.push(part);
  return kept;
};

export const conflictingParts = async (
  run: OpenTarget,
  port: DeliveryPort,
): Promise<DeliveryFacts['repeated']> => {
  const { plan } = run;
  return (await keptParts(run, port)).flatMap(({ table, origin, run: by }) => {
    const isOther = !plansWriting(plan, table)
      .map((entry) => originOf(plan, entry))
      .some(({ from, where }) => from === origin.from && where === origin.where);
    return isOther && plan.existingRows?.includes(table) ? [] : { table, no: numberOf(by), isOther };
  });
};

const isSource = async ({ plan: { source }, resolve }: OpenTarget, port: DeliveryPort): Promise<boolean> =>
  source.kind === 'mysql' && port.isSameAs(await resolve(source.connection), source.schema);

export const deliveryFacts = async (run: OpenTarget, port: DeliveryPort): Promise<DeliveryFacts> => {
  const cutsOver = !run.plan.loadOnly;
  return {
    ...(await port.inspect(writtenTables(run.plan), cutsOver)),
    repeated: await conflictingParts(run, port),
    ...(cutsOver && (await isSource(run, port)) && { isSource: true }),
  };
};

export const targetFacts = async (
  run: OpenTarget,
): Promise<Pick<PlanFacts, 'delivery' | 'refusedQueries'>> => {
  const delivery = await withPort(run, (port) => deliveryFacts(run, port));
  const isTried = delivery.cutover && delivery.missing.length === 0;
  return { delivery, ...(isTried && { refusedQueries: await refusedSmokeChecks(run) }) };
};

/** Finds the same data under another name or filter. A few equal rows from another table are chance, as with a customer who is also a supplier. */
export const repeatedRows = async (
  run: OpenTarget,
  port: DeliveryPort,
  parts: readonly StagedPart[],
): Promise<Problem[]> => {
  const problems: Problem[] = [];
  for (const earlier of await keptParts(run, port))
    for (const { table, origin, staged, content } of parts.filter((part) => part.table === earlier.table)) {
      const rows = await countRepeated(run.target, staged, content, earlier);
      if (rows === 0) continue;
      if (
        origin.from === earlier.origin.from ||
        rows * 2 >= Math.min(earlier.rows, await countStaged(run.target, staged))
      )
        problems.push({
          table,
          kind: 'repeated',
          text: explained('deliver.repeated', { table, no: numberOf(earlier.run) }),
        });
    }
  return problems;
};

export const replacedRows = async (
  { target }: OpenTarget,
  parts: readonly StagedPart[],
  earlier: readonly DeliveredPart[],
): Promise<ReplacedRows[]> => {
  const results: ReplacedRows[] = [];
  for (const table of new Set([...parts, ...earlier].map((part) => part.table))) {
    const removed = earlier.reduce((sum, part) => sum + (part.table === table ? part.rows : 0), 0);
    const result = { table, added: 0, changed: 0, removed, unchanged: 0 };
    for (const { staged } of parts.filter((part) => part.table === table)) {
      const { added, changed, unchanged } = await compareWithReplaced(target, staged);
      result.added += added;
      result.changed += changed;
      result.unchanged += unchanged;
      result.removed -= changed + unchanged;
    }
    results.push(result);
  }
  return results;
};
