/** Collects the errors of a workbook and what was assumed in reading it, each with its cell. */
import { type FieldFault, invalid } from '@perennial/domain/errors';
import { type Message, msg } from '@perennial/messages/message';
import { someOf } from '@perennial/tabular/grid';
import { maxFaults } from '../api/check-rows.ts';

/** `cell` is empty for a finding about the whole file. */
type Finding = { cell: string; code: string; message: Message };

export type HeadingAt = (cell: string) => string | undefined;

const sheetOf = (cell = ''): string => cell.slice(0, cell.lastIndexOf('!') + 1);

/** The same finding in many rows is reported once. */
const grouped = (findings: Finding[], headingAt?: HeadingAt): FieldFault[] =>
  [...Map.groupBy(findings, ({ message }) => message.message).values()].flatMap((same) => {
    const all = [...new Set(same.map(({ cell }) => cell))];
    const headings = [...new Set(all.flatMap((cell) => headingAt?.(cell) || []))].join(', ');
    const names = someOf(
      all.map((cell, i) => (sheetOf(cell) === sheetOf(all[i - 1]) ? cell.slice(sheetOf(cell).length) : cell)),
    );
    const cells = headings === '' ? names : `${names} (${headings})`;
    return same.slice(0, 1).map(({ cell, code, message }) => ({
      path: `/${cell}`,
      code,
      ...(cell ? msg('workbook.at', { cells, cause: message }) : message),
    }));
  });

export const collectFindings = (headingAt: HeadingAt, isPreview: boolean) => {
  const errors: Finding[] = [];
  const notes: Finding[] = [];
  return {
    fail: (cell: string, message: Message, code = 'invalid'): undefined =>
      void errors.push({ cell, code, message }),
    note: (cell: string, message: Message, code = 'assumed'): undefined =>
      void notes.push({ cell, code, message }),
    /** A question about money. A preview shows it beside its figures, and the import stops at it. */
    ask: (cell: string, message: Message, code: string): undefined =>
      void (isPreview ? notes : errors).push({ cell, code, message }),
    warnings: (): FieldFault[] => grouped(notes),
    /** @throws DomainError `request.invalid` if there are errors. */
    check: (): void => {
      if (errors.length > 0) throw invalid(grouped(errors, headingAt).slice(0, maxFaults));
    },
  };
};

export type Findings = ReturnType<typeof collectFindings>;
