/** A plan's field mapping as the sheets of a workbook, for the customer to review. */

import { listedBecause } from '@perennial/domain/delivery/migration/back/listed';
import { tablesWritten } from '@perennial/domain/delivery/migration/check/reads';
import { allExpressions } from '@perennial/domain/delivery/migration/expression/lookup';
import type { ColumnPlan, Plan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import type { TableFields } from '@perennial/domain/delivery/migration/report/rules';
import { expressionText, quoted, rulesText } from './describe-expression.ts';
import type { Formatter } from './format.ts';

export type TextSheet = { name: string; headings: string[]; rows: string[][] };

const writesOf = (
  { to, columns, splits = [] }: TablePlan,
  fields?: TableFields,
): { into: string; columns: ColumnPlan[] }[] => {
  const paired = (fields?.paired ?? []).map((one) =>
    typeof one === 'string' ? { to: one, value: { from: one } } : one,
  );
  return [{ into: to, columns: [...columns, ...paired] }, ...splits];
};

/** `fields` is undefined until the run has read both schemas. */
const fieldRows = (table: TablePlan, fields: TableFields | undefined, fmt: Formatter): string[][] => {
  const conversionOf = (column?: ColumnPlan): string => {
    if (column === undefined) return fmt.t('field.unmapped');
    return 'from' in column.value ? fmt.t('field.copied') : expressionText(column.value, fmt);
  };
  const rows = writesOf(table, fields).flatMap(({ into, columns }, i) => {
    const typed = fields?.targets[i] ?? [];
    return [...new Set([...typed.map(([name]) => name), ...columns.map(({ to }) => to)])].map((name) => {
      const column = columns.find(({ to }) => to === name);
      const [, type = '', required] = typed.find(([one]) => one === name) ?? [];
      const read = [
        ...new Set(
          allExpressions(column ? [column.value] : []).flatMap((one) => ('from' in one ? [one.from] : [])),
        ),
      ];
      const readTypes = read.flatMap((from) => fields?.source.find(([one]) => one === from)?.[1] ?? []);
      return [
        table.name,
        table.from,
        read.join(', '),
        readTypes.join(', '),
        into,
        name,
        type,
        required ? fmt.t('field.yes') : '',
        [conversionOf(column), column?.onMerge && fmt.t(`field.merge.${column.onMerge}`)]
          .filter(Boolean)
          .join('\n'),
        rulesText(column?.rules, fmt),
        column?.lossy ?? '',
      ];
    });
  });
  if (table.otherColumns && !fields)
    rows.push([table.name, table.from, '*', '', table.to, '*', '', '', fmt.t('field.byName')]);
  return rows;
};

const codeRows = (table: TablePlan, { t }: Formatter): string[][] => {
  const fallbacks = { keep: t('field.copied'), null: 'NULL', reject: t('quarantined') };
  return writesOf(table).flatMap(({ into, columns }) =>
    columns.flatMap(({ to, value }) =>
      allExpressions([value])
        .flatMap((one) =>
          'codes' in one
            ? [
                ...Object.entries(one.codes.map),
                [t('field.otherCodes'), fallbacks[one.codes.else ?? 'reject']],
              ]
            : [],
        )
        .map((pair) => [table.name, into, to, ...pair]),
    ),
  );
};

const tableRow = (plan: Plan, table: TablePlan, fmt: Formatter): string[] => {
  const { t } = fmt;
  const query = plan.queries?.find(({ name }) => name === table.from);
  const selection = [
    query &&
      ('sql' in query
        ? query.sql
        : t('field.summed', {
            table: query.from,
            sum: query.sum.join(', '),
            columns: query.groupBy.join(', '),
          })),
    table.where && `WHERE ${table.where}`,
    ...(table.merge ?? []).map((one) => t('field.joined', { table: one.table, columns: one.on.join(', ') })),
    table.mergeOn && t('field.mergeOn', { columns: table.mergeOn.join(', ') }),
    ...(table.splits ?? []).map(({ into, of, separator }) =>
      t('field.split', { table: into, value: expressionText(of, fmt), separator: quoted(separator) }),
    ),
  ];
  const flags = [plan.existingRows?.includes(table.to), listedBecause(plan, table) === undefined];
  return [
    table.name,
    table.from,
    tablesWritten(table).join(', '),
    selection.filter(Boolean).join('\n'),
    rulesText(table.rules, fmt),
    ...flags.map((flag) => t(flag ? 'field.yes' : 'field.no')),
  ];
};

const exclusionRows = ({ exclude = [] }: Plan, fmt: Formatter): string[][] =>
  exclude.flatMap(({ reason, ...lists }) =>
    Object.entries(lists).flatMap(([kind, names]) =>
      (Array.isArray(names) ? names : ['']).map((name) => [fmt.name('databaseObject', kind), name, reason]),
    ),
  );

export const fieldMappingSheets = (
  plan: Plan,
  fields: readonly TableFields[],
  fmt: Formatter,
): TextSheet[] => {
  const { t } = fmt;
  const byName = new Map(fields.map((one) => [one.name, one]));
  const [entry, from, to, column] = [
    t('field.entry'),
    t('field.sourceTable'),
    t('field.targetTable'),
    t('field.targetColumn'),
  ];
  return [
    {
      name: t('field.sheet'),
      headings: [
        entry,
        from,
        t('field.sourceColumn'),
        t('field.sourceType'),
        to,
        column,
        t('field.targetType'),
        t('field.required'),
        t('field.conversion'),
        t('rules'),
        t('lossy'),
      ],
      rows: plan.tables.flatMap((table) => fieldRows(table, byName.get(table.name), fmt)),
    },
    {
      name: t('field.tables'),
      headings: [entry, from, to, t('field.selection'), t('rules'), t('field.existing'), t('field.reverse')],
      rows: plan.tables.map((table) => tableRow(plan, table, fmt)),
    },
    {
      name: t('field.codes'),
      headings: [entry, to, column, t('field.oldValue'), t('field.newValue')],
      rows: plan.tables.flatMap((table) => codeRows(table, fmt)),
    },
    {
      name: t('field.excluded'),
      headings: [t('objectKind'), t('objectNames'), t('reason')],
      rows: exclusionRows(plan, fmt),
    },
  ];
};
