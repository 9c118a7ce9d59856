/** Collects the roundings, defaults, failed lookups and disagreeing merges of a load, with examples. */
import { firstRangeOf, ruleTotals } from '@perennial/connectors/database/ledger/rule-totals';
import { compareGroups } from '@perennial/connectors/database/verify/compare-groups';
import { allExpressions } from '@perennial/domain/delivery/migration/expression/lookup';
import type { ColumnPlan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { isShared } from '@perennial/domain/delivery/migration/plan/shared-tables';
import { originsOf } from '@perennial/domain/delivery/migration/reconciliation/origins';
import {
  changeRules,
  type ValueChange,
  valueChangeKinds,
} from '@perennial/domain/delivery/migration/reconciliation/rules';
import { amountLookups, idOfLookup } from '@perennial/domain/delivery/migration/reconciliation/uses';
import { oneLine } from '@perennial/domain/text/rules';
import { openTable } from '../open-table.ts';
import type { OpenRun } from '../run-context.ts';
import { verifyJobOf } from '../verify-table.ts';
import type { AccountedRun } from './context.ts';

const maxExamples = 3;
const maxLength = 40;
const { signal } = new AbortController();

const shown = (value: unknown): string | null =>
  typeof value === 'string' ? oneLine(value, maxLength) : null;

const inputsOf = ({ value }: ColumnPlan): string[] => [
  ...new Set(allExpressions([value]).flatMap((one) => ('from' in one ? one.from : []))),
];

/** The ledger holds no values, so the first chunk that had such a change is mapped again. */
const examplesOf = async (
  run: OpenRun,
  name: string,
  mapping: ColumnPlan,
  rule: string,
): Promise<ValueChange['examples']> => {
  const { to } = mapping;
  const range = await firstRangeOf(run.target, { run: run.run, name, rule, column: to });
  if (!range) return [];
  const { spec, mapper } = await openTable(run, name);
  const inputs = inputsOf(mapping).map((column) => spec.columns.indexOf(column));
  const found = new Map<string | null, string | null>();
  for await (const batch of run.source.read(spec, range, signal))
    batch.each((row) => {
      const outcome = found.size < maxExamples ? mapper.map(row) : undefined;
      if (
        outcome?.kind !== 'written' ||
        !outcome.notices.some((one) => one.rule === rule && one.column === to)
      )
        return;
      const from = inputs.flatMap((at) => shown(row[at]) ?? []).join(', ');
      found.set(from || null, shown(outcome.row[mapper.targetColumns.indexOf(to)]));
    });
  return [...found].map(([from, result]) => ({ from, to: result }));
};

/** Rows that disagree with an existing row or another entry's, and in earlier plan versions with each other. */
const unresolvedMerges = async (
  { run, plan, ledger }: AccountedRun,
  { name, from, to }: TablePlan,
): Promise<ValueChange[]> => {
  if (ledger(name).merged === 0 || (plan.version >= 3 && !isShared(plan, to))) return [];
  const { conflicting: rows } = await compareGroups(await verifyJobOf(run, name, { signal }));
  return rows === 0
    ? []
    : [{ table: name, column: '*', source: from, kind: 'mergeDisagreed', rows, examples: [] }];
};

/** A row for which a lookup of amounts finds nothing has no such amount. The lookup's own rows are accounted for. */
const isNoBalance = (context: AccountedRun, entry: TablePlan, mapping: ColumnPlan, rule: string): boolean => {
  if (rule !== changeRules.lookupMissed && rule !== changeRules.defaulted) return false;
  const counted = amountLookups(entry, context).map(idOfLookup);
  return originsOf(context, entry, mapping).some(
    ({ lookup, isPlain }) => isPlain && lookup && counted.includes(idOfLookup(lookup)),
  );
};

export const valueChanges = async (context: AccountedRun): Promise<ValueChange[]> => {
  const { run, plan } = context;
  const counts = Map.groupBy(await ruleTotals(run.target, run.run), ({ name }) => name);
  const changes: ValueChange[] = [];
  for (const entry of plan.tables) {
    const { name: table, columns, splits = [] } = entry;
    const rules = [...columns, ...splits.flatMap((split) => split.columns)].flatMap((one) => one.rules ?? []);
    for (const { rule, column, fixed: rows } of counts.get(table) ?? []) {
      const isDefault = rules.some((one) => one.id === rule && 'default' in one);
      const kind = isDefault ? 'defaulted' : valueChangeKinds.find((one) => changeRules[one] === rule);
      const mapping = columns.find(({ to }) => to === column);
      if (!kind || rows === 0 || (mapping && isNoBalance(context, entry, mapping, rule))) continue;
      changes.push({
        table,
        column,
        source: `${entry.from} ${mapping ? inputsOf(mapping).join(', ') : column}`,
        kind,
        rows,
        examples: mapping ? await examplesOf(run, table, mapping, rule) : [],
      });
    }
    changes.push(...(await unresolvedMerges(context, entry)));
  }
  return changes;
};
