import { planFinding } from '../message.ts';
import type { Plan } from '../plan/rules.ts';
import { amountColumnsOf } from '../reconciliation/amount-columns.ts';
import { isNumeric } from '../reconciliation/amount-names.ts';
import { crossedPairs } from '../reconciliation/crossed.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { columnOf, tableOf, unknownColumn, unknownTable } from './find.ts';
import type { Finding } from './rules.ts';

/** Checks the column totals. The databases check those in SQL. */
export const totalFindings = ({ verify, tables }: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] =>
  (verify.totals ?? []).flatMap(({ id, source: from, target: to }, i) => {
    if (typeof to === 'string') return [];
    const path = `/verify/totals/${i}`;
    if (typeof from === 'string' || from.groupBy.length > 0 || tableOf(source, from.from)?.query)
      return planFinding('error', `${path}/source`, 'accounting.totalSource', { id });
    const [table, name = ''] = [tableOf(source, from.from), from.sum[0]];
    if (!table) return unknownTable('source', source, from.from, `${path}/source/from`);
    const known = table.columns.map((one) => one.name);
    if (!known.includes(name)) return unknownColumn('source', table.name, name, known, `${path}/source/sum`);
    const written = tableOf(target, tables.find((one) => one.name === to.table)?.to ?? '');
    const column = written && columnOf(written, to.column);
    return column && isNumeric(column)
      ? []
      : planFinding('error', `${path}/target`, 'accounting.totalTarget', { id, ...to });
  });

/** The run stops for these; `validate` says so beforehand. */
export const crossingFindings = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] =>
  plan.tables.flatMap((entry, i) => {
    const pairs = crossedPairs(entry, amountColumnsOf({ plan, source, target }, entry));
    return pairs
      ? planFinding('warning', `/tables/${i}`, 'accounting.crossed', { entry: entry.name, pairs })
      : [];
  });
