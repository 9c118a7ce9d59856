/** The facts that follow the sentence of a migration's approval: row counts, and what is not migrated. */
import type { ReportScope } from '@perennial/domain/migration/report/rules';
import type { RowCounts } from '@perennial/domain/migration/run/rules';
import type { Locale } from '@perennial/messages/translate';
import { reportName } from './migration-report/names.ts';

/** `rehearsed`: the counts are a rehearsal's, not the load's. */
export type StatementFacts = {
  rows?: RowCounts | undefined;
  rehearsed: boolean;
  scope?: ReportScope | undefined;
};

const texts = {
  'en': {
    rows: (rehearsed: boolean, read: string, written: string, quarantined: string, merged: string) =>
      `${rehearsed ? 'The rehearsal' : 'The load'} read ${read} rows: ${written} written, ${quarantined} quarantined, ${merged} merged.`,
    excluded: (list: string) => `Excluded: ${list}.`,
    notCarried: (list: string) => `Not carried over: ${list}.`,
    more: (count: number) => `${count} more`,
    whole: 'The report lists all of them.',
    comma: ', ',
    semicolon: '; ',
  },
  'zh-CN': {
    rows: (rehearsed: boolean, read: string, written: string, quarantined: string, merged: string) =>
      `${rehearsed ? '演练' : '载入'}共读取 ${read} 行：写入 ${written} 行，隔离 ${quarantined} 行，合并 ${merged} 行。`,
    excluded: (list: string) => `已排除：${list}。`,
    notCarried: (list: string) => `不随数据迁移：${list}。`,
    more: (count: number) => `另 ${count} 项`,
    whole: '完整清单见迁移报告。',
    comma: '、',
    semicolon: '；',
  },
} satisfies Record<Locale, unknown>;

const maxLength = 1_500;

/** Lists are shortened until the text fits into a statement; what is left out is counted. */
export const statementFacts = (lang: Locale, { rows, rehearsed, scope }: StatementFacts): string[] => {
  const text = texts[lang];
  const count = (n: number): string => n.toLocaleString('en');
  const counts = rows
    ? [
        text.rows(
          rehearsed,
          count(rows.read),
          count(rows.written),
          count(rows.quarantined),
          count(rows.merged),
        ),
      ]
    : [];
  const sentences = (most: number): string[] => {
    const cut = (items: readonly string[]): string[] =>
      items.length > most ? [...items.slice(0, most), text.more(items.length - most)] : [...items];
    const group = (kind: string, names: readonly string[]): string =>
      `${reportName(lang, 'object', kind)} ${cut(names).join(text.comma)}`.trimEnd();
    const excluded = (scope?.excluded ?? []).map(
      ({ kind, names, reason }) => `${group(kind, names)} (${reason})`,
    );
    const notCarried = (scope?.notCarried ?? []).map(({ kind, names }) => group(kind, names));
    return [
      ...(excluded.length > 0 ? [text.excluded(cut(excluded).join(text.semicolon))] : []),
      ...(notCarried.length > 0 ? [text.notCarried(notCarried.join(text.semicolon))] : []),
      ...(Number.isFinite(most) ? [text.whole] : []),
    ];
  };
  const fitting = [Number.POSITIVE_INFINITY, 20, 10, 5, 2, 1]
    .map(sentences)
    .find((one) => one.join(' ').length <= maxLength);
  return [...counts, ...(fitting ?? sentences(0))];
};
