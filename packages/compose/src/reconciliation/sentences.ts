/** A reconciliation in sentences, for the signers' summary and the first page. */
import {
  filtersAway,
  type RowAccount,
  type ValueChange,
} from '@perennial/domain/delivery/migration/reconciliation/rules';
import type { Reconciliation, ReportTotal } from '@perennial/domain/delivery/migration/report/rules';
import { groupedDigits, moneyText } from '@perennial/domain/delivery/migration/value/amount';
import { reconciliationMessages } from '@perennial/messages/delivery/reconciliation';
import type { Coded } from '@perennial/messages/plain';
import { inLocale, type Locale } from '@perennial/messages/translate';

/** `evidence` translates stored findings. The console gets them translated, and does not load their catalogue. */
export type Reader = { locale: Locale; evidence: (stored: Coded<'evidence'>) => string };

const money = (amount: string | null): string => groupedDigits(amount && moneyText(amount));

export const titleOf = (total: ReportTotal, { locale }: Reader): string => inLocale(total, locale);

export const explanationOf = (total: ReportTotal, { locale, evidence }: Reader): string => {
  const t = reconciliationMessages(locale);
  const { sum, explained, groups, differing, groupedBy } = total;
  if (!sum) return evidence(total);
  if (differing === 0)
    return groups > 1 && (!explained || groupedBy) ? t('groupsEqual', { groups }) : t('equal');
  if (!explained?.length) return t('total.groupsDiffer', { differing, groups });
  const signed = (amount: string): string => money(amount.startsWith('-') ? amount : `+${amount}`);
  return explained
    .map(({ cause, amount, factor = '' }) => t(`cause.${cause}`, { amount: signed(amount), factor }))
    .join(t('semicolon'));
};

const totalLine = (total: ReportTotal, reader: Reader): string => {
  const t = reconciliationMessages(reader.locale);
  const title = [titleOf(total, reader), total.into].filter(Boolean).join(' → ');
  const named = { title, why: explanationOf(total, reader) };
  const { source = null, target = null } = total.sum ?? {};
  return t('total.line', { ...named, source: money(source), target: money(target) });
};

/** Names the entry only where several read the table. */
export const accountNamer = (
  all: readonly RowAccount[],
  locale: Locale,
): ((account: RowAccount) => string) => {
  const byTable = Map.groupBy(all, ({ table }) => table);
  return ({ table, entry, isResult }) => {
    const name = isResult ? reconciliationMessages(locale)('result', { table }) : table;
    return byTable.get(table)?.length === 1 ? name : `${name} → ${entry}`;
  };
};

const rowParts = [
  'moved',
  'summed',
  'filtered',
  'filteredNull',
  'elsewhere',
  'held',
  'dropped',
  'referenced',
  'unaccounted',
  'repeated',
] as const;

export const countedParts = (
  account: RowAccount,
  locale: Locale,
  parts: readonly ((typeof rowParts)[number] | 'totalRows')[] = rowParts,
): string[] =>
  parts.flatMap((part) => {
    const count = account[part];
    return count ? reconciliationMessages(locale)(`row.${part}`, { count }) : [];
  });

export const examplesOf = ({ examples }: ValueChange, locale: Locale): string[] => {
  const empty = reconciliationMessages(locale)('empty');
  return examples.map(({ from, to }) => `${from || empty} → ${to || empty}`);
};

const valueLine = (change: ValueChange, locale: Locale): string => {
  const t = reconciliationMessages(locale);
  const [kind, [example]] = [t(`value.${change.kind}`), examplesOf(change, locale)];
  return t('value.line', {
    column: change.source,
    count: change.rows,
    kind: example ? t('value.example', { kind, example }) : kind,
  });
};

/** What the totals could not confirm. It leads every summary. */
export const limitsIn = ({ limits }: Reconciliation, { evidence }: Reader): string[] =>
  limits.filter(({ evidenceCode }) => evidenceCode?.startsWith('accounting.')).map(evidence);

/** Whatever makes the new system differ from the old, beginning with what is least likely to be intended. */
export const differencesIn = (
  { totals, rows, values, notices, leftOut, untotalled, isSourceLive }: Reconciliation,
  reader: Reader,
): string[] => {
  const { locale, evidence } = reader;
  const t = reconciliationMessages(locale);
  const nameOf = accountNamer(rows, locale);
  const rowLine = (one: RowAccount): string =>
    t('row.line', { table: nameOf(one), rows: one.rows, list: countedParts(one, locale).join(t('comma')) });
  const { odd = [], usual = [] } = Object.groupBy(rows, (one) => {
    if (one.role === 'reference' || one.role === 'untraced') return 'none';
    const losesRows = filtersAway(one, rows);
    if (one.dropped || one.repeated || (losesRows && one.filteredNull) || (one.unaccounted && !isSourceLive))
      return 'odd';
    return losesRows || one.held || (one.merged && !one.addsUp) ? 'usual' : 'none';
  });
  const listed = (code: 'amountsLeft' | 'untotalled', sums: typeof leftOut): string[] => {
    const list = sums
      .map(({ table, column, amount }) => `${table} ${column} ${money(amount)}`)
      .join(t('comma'));
    return list === '' ? [] : [t(code, { list })];
  };
  const differing = totals
    .filter((one) => one.differing > 0)
    .sort((a, b) => Number(a.verdict === 'passed') - Number(b.verdict === 'passed'));
  return [
    ...differing.map((one) => totalLine(one, reader)),
    ...odd.map(rowLine),
    ...notices
      .filter(({ evidenceCode }) => /^sheet\.(reading|totalsAsData)/.test(evidenceCode ?? ''))
      .map(evidence),
    ...listed('amountsLeft', leftOut),
    ...values.map((one) => valueLine(one, locale)),
    ...usual.map(rowLine),
    ...listed('untotalled', untotalled),
  ];
};

export const equalTotalsIn = ({ totals }: Reconciliation, reader: Reader): string[] =>
  totals.filter(({ sum, differing }) => sum && differing === 0).map((one) => totalLine(one, reader));

/** The same under the sheets' own headings, which the customer knows. A column that fills several fields has one line. */
export const equalSheetTotalsIn = (reconciliation: Reconciliation, reader: Reader): string[] => {
  const equal = reconciliation.totals.filter(({ sum, differing }) => sum && differing === 0);
  const isRepeated = ({ en, sum }: ReportTotal): boolean =>
    equal.some((first) => en.startsWith(`${first.en} (`) && first.sum?.source === sum?.source);
  return equal.filter((one) => !isRepeated(one)).map(({ into: _, ...one }) => totalLine(one, reader));
};

export const replacementIn = ({ replaced }: Reconciliation, { locale }: Reader): string[] => {
  const sum = (kind: 'added' | 'changed' | 'removed'): number =>
    replaced.reduce((n, one) => n + one[kind], 0);
  const counts = { added: sum('added'), changed: sum('changed'), removed: sum('removed') };
  return replaced.length === 0 ? [] : [reconciliationMessages(locale)('replaced.line', counts)];
};

/** What the totals do not show. */
export const gapsIn = ({ totals, isSourceLive }: Reconciliation, reader: Reader): string[] => {
  const t = reconciliationMessages(reader.locale);
  const unmeasured = totals.filter(({ sum }) => !sum).map((one) => titleOf(one, reader));
  return [
    t(totals.length === 0 ? 'noTotals' : 'meaning'),
    ...(unmeasured.length > 0 ? [t('unmeasured', { list: unmeasured.join(t('comma')) })] : []),
    ...(isSourceLive && totals.length > 0 ? [t('live')] : []),
  ];
};
