/** The invariants that `existingRows` and `idOf` imply. */

import { oldKeysOf } from '@perennial/connectors/database/mapping/id-map';
import { ownRows } from '@perennial/connectors/database/mapping/ownership';
import { registeredTables, verifyExistingRows } from '@perennial/connectors/database/mapping/shared-tables';
import { ident, qualified } from '@perennial/connectors/database/postgres/identifier';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { lookupKey } from '@perennial/domain/delivery/migration/expression/lookup';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { type CheckResult, checkId } from '@perennial/domain/delivery/migration/verdict/rules';
import { shorten } from '@perennial/domain/text/rules';
import type { OpenRun } from '../run-context.ts';
import { type Link, linksOf } from './references.ts';
import { shareOf } from './shared-tables.ts';
import { firstSheetRows, plainColumns } from './sheet-rows.ts';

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

/** Counts the rows without a parent, and returns the first few of their old keys. */
const danglingRows = async (run: OpenRun, { child, parent, into, to, id }: Link) => {
  const dangling = await textRows(
    run.target,
    `SELECT t.${ident(to)}::text, sum(count(*)) OVER () FROM ${qualified(run.schema, into)} t
     WHERE t.${ident(to)} IS NOT NULL AND ${ownRows(await shareOf(run, child.name, into))}
     AND NOT EXISTS (SELECT FROM ${qualified(run.schema, parent.to)} p WHERE p.${ident(id)}::text = t.${ident(to)}::text)
     GROUP BY t.${ident(to)} ORDER BY t.${ident(to)} LIMIT ${maxKeysNamed}`,
  );
  const ids = dangling.flatMap(([one]) => one ?? []);
  const keys = ids.length === 0 ? [] : await oldKeysOf(run.target, { run: run.run, name: parent.name }, ids);
  return { rows: Number(dangling[0]?.[1] ?? 0), keys: [...keys.values()] };
};

const quoted = (key: readonly string[]): string =>
  key.map((part) => `"${shorten(part, maxKeyLength)}"`).join(' + ');

type Counted = { column: string; parent: string; rows: number };

const unknownKeysEvidence = async (run: OpenRun, link: Link, keys: readonly string[][], params: Counted) => {
  // An id that somebody has changed in the target has no old key.
  if (keys.length === 0) return evidenceOf('mapping.idsDangle', params);
  const named = {
    keys: keys.map(quoted).sort().join(', '),
    from: link.child.from,
    parentFrom: link.parent.from,
  };
  const firstRows = await firstSheetRows(run, link.child, plainColumns(link.key));
  const lines = keys.flatMap((key) => firstRows.get(lookupKey(key)) ?? []).sort((a, b) => a - b);
  // An earlier run's report is compared with this text.
  return lines.length === 0 || (await run.isEarlierRun())
    ? evidenceOf('mapping.keysUnknown', { ...params, ...named })
    : evidenceOf('mapping.keysUnknownInSheet', { ...named, lines: lines.join(', '), count: params.rows });
};

/**
 * A child's key gets an id even if its parent never arrives, and the target may have no foreign key to notice that. The
 * same unknown keys often reach several columns, and are reported for the first only.
 */
const referenceChecks = async (run: OpenRun): Promise<CheckResult[]> => {
  const results: CheckResult[] = [];
  const causes = new Set<string>();
  for (const link of run.plan.tables.flatMap((child) => linksOf(run.plan, child))) {
    const { child, parent, into, to, name } = link;
    const { rows, keys } = await danglingRows(run, link);
    const check = { level: 'L3', id: checkId('new-ids', child.name, name) } as const;
    const params = { column: `${into}.${to}`, parent: parent.to, rows };
    if (rows === 0) {
      results.push({ ...check, verdict: 'passed', ...evidenceOf('mapping.idsResolve', params) });
      continue;
    }
    const cause = JSON.stringify([child.from, parent.from, keys.map(lookupKey).sort()]);
    const isNamedInFull = keys.length > 0 && keys.length < maxKeysNamed;
    if (isNamedInFull && causes.has(cause)) continue;
    causes.add(cause);
    results.push({ ...check, verdict: 'failed', ...(await unknownKeysEvidence(run, link, keys, params)) });
  }
  return results;
};

export const mappingChecks = async (run: OpenRun): Promise<CheckResult[]> => [
  // After the cutover the existing rows are the users' to change.
  ...(run.proving?.inService ? [] : await existingRowsChecks(run)),
  ...(await referenceChecks(run)),
];
