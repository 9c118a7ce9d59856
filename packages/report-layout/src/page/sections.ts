/** Builds the parts that every report has. */
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import type { Locale } from '@perennial/messages/translate';
import type { Answer, Block, Cell, Rich, Section, TableBlock } from './model.ts';

export const emptyText = (text: string): Block => ({ kind: 'text', text, empty: true });

/** A table, or the sentence that replaces an empty one. */
export const tableOr = (empty: string, table: Omit<TableBlock, 'kind'>): Block =>
  table.rows.length === 0 ? emptyText(empty) : { kind: 'table', ...table };

export const inAppendix = (section: Section): Section => ({ ...section, appendix: true });

export const failure = (text: string): Rich => ({ text, tone: 'bad' });

/** Something that is unknown or unfinished. */
export const caveat = (text: string): Rich => ({ text, tone: 'open' });

export type Lines = (Cell | false | undefined)[];

export const linesOr = (none: Cell, lines: Lines): Lines => (lines.some(Boolean) ? lines : [none]);

const questions = ['delivered', 'problems', 'owed', 'next'] as const;

/** Keeps the summary on the first page. */
const maxLines = 6;

/** Leaves out a question without lines. Put the most important lines first, because a long answer is cut. */
export const summaryOf = (
  lang: Locale,
  answers: Partial<Record<(typeof questions)[number], Lines>>,
): Answer[] => {
  const l = layoutMessages(lang);
  return questions.flatMap((question) => {
    const all = (answers[question] ?? []).flatMap((line) => line || []);
    const shown = maxLines - 1;
    const lines =
      all.length > maxLines ? [...all.slice(0, shown), l('more', { count: all.length - shown })] : all;
    return lines.length === 0 ? [] : { title: l(question), lines };
  });
};
