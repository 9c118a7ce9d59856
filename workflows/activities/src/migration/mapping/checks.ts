/** The invariants that `existingRows` and `idOf` imply. */

import { oldKeysOf } from '@perennial/connectors/database/mapping/id-map';
import { ownRows } from '@perennial/connectors/database/mapping/ownership';
import { registeredTables, verifyExistingRows } from '@perennial/connectors/database/mapping/shared-tables';
import { ident, qualified } from '@perennial/connectors/database/postgres/identifier';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { newIdOf } from '@perennial/domain/migration/expression/ids';
import { evidenceOf } from '@perennial/domain/migration/message';
import type { TablePlan } from '@perennial/domain/migration/plan/rules';
import { type CheckResult, checkId } from '@perennial/domain/migration/verdict/rules';
import { shorten } from '@perennial/domain/text/rules';
import type { OpenRun } from '../run-context.ts';
import { shareOf } from './shared-tables.ts';

const existingRowsChecks = async ({ plan, target, schema, run }: OpenRun): Promise<CheckResult[]> => {
  const results: CheckResult[] = [];
  for (const table of plan.existingRows ?? []) {
    const shared = (await registeredTables(target, run)).get(table);
    const outcome = shared
      ? await verifyExistingRows(target, schema, shared)
      : { verdict: 'inconclusive' as const, ...evidenceOf('verify.noRunLedger', { name: table }) };
    results.push({ level: 'L3', id: checkId('existing-rows', table), ...outcome });
  }
  return results;
};

const maxKeysNamed = 10;
const maxKeyLength = 40;

type Dangling = { column: string; parent: string; rows: number };

const danglingEvidence = async (
  { target, run }: OpenRun,
  child: TablePlan,
  parent: TablePlan,
  ids: readonly string[],
  params: Dangling,
) => {
  const oldKeys = await oldKeysOf(target, { run, name: parent.name }, ids);
  // An id that somebody has changed in the target has no old key.
  if (oldKeys.size === 0) return evidenceOf('mapping.idsDangle', params);
  const keys = [...oldKeys.values()]
    .map((key) => key.map((part) => `"${shorten(part, maxKeyLength)}"`).join(' + '))
    .sort()
    .join(', ');
  return evidenceOf('mapping.keysUnknown', { ...params, keys, from: child.from, parentFrom: parent.from });
};

/** A child's key gets an id even if its parent never arrives, and the target may have no foreign key to notice that. */
const referenceChecks = async (run: OpenRun, child: TablePlan): Promise<CheckResult[]> => {
  const results: CheckResult[] = [];
  for (const { into, columns } of [{ into: child.to, columns: child.columns }, ...(child.splits ?? [])])
    for (const { to, value } of columns) {
      const parent =
        'idOf' in value ? run.plan.tables.find(({ name }) => name === value.idOf.table) : undefined;
      const id = parent && newIdOf(parent);
      if (!parent || !id) continue;
      const dangling = await textRows(
        run.target,
        `SELECT t.${ident(to)}::text, sum(count(*)) OVER () FROM ${qualified(run.schema, into)} t
         WHERE t.${ident(to)} IS NOT NULL AND ${ownRows(await shareOf(run, child.name, into))}
         AND NOT EXISTS (SELECT FROM ${qualified(run.schema, parent.to)} p WHERE p.${ident(id.column)}::text = t.${ident(to)}::text)
         GROUP BY t.${ident(to)} ORDER BY t.${ident(to)} LIMIT ${maxKeysNamed}`,
      );
      const params = { column: `${into}.${to}`, parent: parent.to, rows: Number(dangling[0]?.[1] ?? 0) };
      const ids = dangling.flatMap(([one]) => one ?? []);
      const isIntact = params.rows === 0;
      results.push({
        level: 'L3',
        id: checkId('new-ids', child.name, into === child.to ? to : params.column),
        verdict: isIntact ? 'passed' : 'failed',
        ...(isIntact
          ? evidenceOf('mapping.idsResolve', params)
          : await danglingEvidence(run, child, parent, ids, params)),
      });
    }
  return results;
};

export const mappingChecks = async (run: OpenRun): Promise<CheckResult[]> => {
  // After the cutover the existing rows are the users' to change.
  const results = run.proving?.inService ? [] : await existingRowsChecks(run);
  for (const table of run.plan.tables) results.push(...(await referenceChecks(run, table)));
  return results;
};
