/** A reconciliation as tables, which the PDF, the workbook and the console all show. */
import { reasonIn } from '@perennial/domain/delivery/migration/draft/reasons';
import { type RowAccount, rowOutcomes } from '@perennial/domain/delivery/migration/reconciliation/rules';
import type { Reconciliation, TotalLine } from '@perennial/domain/delivery/migration/report/rules';
import { groupedDigits, moneyText } from '@perennial/domain/delivery/migration/value/amount';
import { reconciliationMessages } from '@perennial/messages/delivery/reconciliation';
import {
  accountNamer,
  countedParts,
  examplesOf,
  explanationOf,
  gapsIn,
  type Reader,
  titleOf,
} from './sentences.ts';

/** A number is an exact decimal, or null if there is none. */
export type Entry = string | { number: string | null };

export const entryText = (entry: Entry): string =>
  typeof entry === 'string' ? entry : groupedDigits(entry.number);

type TableId = 'totals' | 'rows' | 'values' | 'replaced' | 'files' | 'excluded' | 'caveats' | 'groups';

export type ReconciliationTable = { id: TableId; title: string; headings: string[]; rows: Entry[][] };

const count = (value = 0): Entry => ({ number: `${value}` });
const sides = ['source', 'target', 'difference'] as const;
const amounts = (line: TotalLine | undefined): Entry[] =>
  sides.map((side) => ({ number: line?.[side] ? moneyText(line[side]) : null }));
const changes = ['added', 'changed', 'removed', 'unchanged'] as const;

const notesOf = (account: RowAccount, { locale }: Reader): string => {
  const t = reconciliationMessages(locale);
  return [
    ...countedParts(account, locale, ['filteredNull', 'elsewhere', 'repeated', 'totalRows']),
    account.view && t('row.view', { view: account.view }),
    account.filter && t('row.filter', { text: account.filter }),
    ...(['dropped', 'repeated'] as const).map((kind) => {
      const text = account.allowed?.[kind];
      return account[kind] && text && t('row.allowed', { text });
    }),
    account.failure,
  ]
    .filter(Boolean)
    .join(t('semicolon'));
};

/** Tables without rows are left out. */
export const reconciliationTables = (of: Reconciliation, reader: Reader): ReconciliationTable[] => {
  const { locale, evidence } = reader;
  const t = reconciliationMessages(locale);
  const table = (id: TableId, headings: string[], rows: Entry[][]): ReconciliationTable => ({
    id,
    title: t(id),
    headings,
    rows,
  });
  const nameOf = accountNamer(of.rows, locale);
  const outcomes = rowOutcomes.filter((name, i) => i < 4 || of.rows.some((one) => one[name]));
  const grouped = of.totals.filter(({ rows }) => rows[0]?.group.length);
  const shortened = grouped
    .filter(({ rows, groups }) => rows.length < groups)
    .map(
      (one) =>
        `${titleOf(one, reader)} · ${t('total.shortened', { listed: one.rows.length, groups: one.groups })}`,
    );
  return [
    table(
      'totals',
      [t('item'), ...sides.map((side) => t(side)), t('explanation'), t('into')],
      of.totals.map((one) => [
        titleOf(one, reader),
        ...amounts(one.sum),
        explanationOf(one, reader),
        one.into ?? '',
      ]),
    ),
    table(
      'groups',
      [t('item'), t('group'), ...sides.map((side) => t(side))],
      grouped.flatMap((one) =>
        one.rows.map((row) => [
          titleOf(one, reader),
          row.group.map((value) => value ?? '–').join(' / '),
          ...amounts(row),
        ]),
      ),
    ),
    table(
      'rows',
      [t('table'), t('rows.all'), ...outcomes.map((name) => t(`rows.${name}`)), t('notes')],
      of.rows.map((one) => [
        nameOf(one),
        count(one.rows),
        ...outcomes.map((name) => count(one[name])),
        notesOf(one, reader),
      ]),
    ),
    table(
      'values',
      [t('column'), t('change'), t('rows.all'), t('examples')],
      of.values.map((one) => [
        `${one.source} → ${one.column}`,
        t(`value.${one.kind}`),
        count(one.rows),
        examplesOf(one, locale).join(t('semicolon')),
      ]),
    ),
    table(
      'replaced',
      [t('targetTable'), ...changes.map((name) => t(`replaced.${name}`))],
      of.replaced.map((one) => [one.table, ...changes.map((name) => count(one[name]))]),
    ),
    table(
      'files',
      [t('file'), t('bytes'), 'SHA-256'],
      of.files.map(({ name, bytes, sha256 }) => [name, count(bytes), sha256]),
    ),
    table(
      'excluded',
      [t('item'), t('reason')],
      of.excluded.map(({ kind, names, reason }) => [
        names.join(', ') || kind,
        evidence({ evidence: reasonIn(locale, reason) }),
      ]),
    ),
    table(
      'caveats',
      [t('notes')],
      [
        ...(of.amounts ? [t('amounts', of.amounts)] : []),
        ...of.limits.map(evidence),
        ...gapsIn(of, reader),
        ...shortened,
        ...of.notices.map(evidence),
      ].map((line) => [line]),
    ),
  ].filter(({ rows }) => rows.length > 0);
};
