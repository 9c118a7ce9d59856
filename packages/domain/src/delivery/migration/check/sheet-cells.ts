/** A cell that may not mean what it stores stops the run, until the file is corrected or the plan says how to read it. */
import { type Message, msg } from '@perennial/messages/message';
import type { Plan, SheetSettings } from '../plan/rules.ts';
import { isNumeric } from '../reconciliation/amount-names.ts';
import { originsOf } from '../reconciliation/origins.ts';
import type { SchemaInfo, SheetDoubt } from '../schema-info/rules.ts';
import { columnOf, error, tableOf, warning } from './find.ts';
import type { Finding } from './rules.ts';

const path = '/source/sheets';

export const doubtFindings = (table: string, doubt: SheetDoubt, given: SheetSettings): Finding[] => {
  const { kind, column, letter = '', rows, example } = doubt;
  const about = { table, column, example, cells: rows.map((row) => `${letter}${row}`).join(', ') };
  // These lead the signers' summary.
  const decided = (message: Message): Finding[] => [
    warning(path, 'notice', message, msg('sheet.checkReading')),
  ];
  if (kind === 'spaces' && given.spaces === 'trim') return [];
  if (kind === 'struck' && given.struck) return decided(msg(`sheet.reading.struck.${given.struck}`, about));
  const message = msg(`sheet.reading.${kind}`, about);
  const isKept = (kind === 'spaces' && given.spaces) || (kind === 'currency' && given.currencies);
  return isKept ? decided(message) : [error(path, 'sheet', message, msg(`sheet.correct.${kind}`))];
};

/** Both sides of a total are read alike, so nothing else would notice an amount that is 10,000 times too small. */
export const unitFindings = (plan: Plan, source: SchemaInfo, target: SchemaInfo): Finding[] =>
  plan.tables.flatMap((entry, i) =>
    entry.columns.flatMap((mapped, j) => {
      const into = tableOf(target, entry.to);
      const info = into && columnOf(into, mapped.to);
      if (!info || !isNumeric(info)) return [];
      return originsOf({ plan, source }, entry, mapped).flatMap(
        ({ table, column, isPlain, factor: stated }) => {
          const { factor } = tableOf(source, table)?.sheet?.units?.find((one) => one.column === column) ?? {};
          if (factor === undefined) return [];
          const [at, message] = [
            `/tables/${i}/columns/${j}/value`,
            msg('sheet.reading.unit', { table, column, factor }),
          ];
          if (isPlain && stated === undefined)
            return error(at, 'sheet', message, msg('sheet.correct.unit', { column, factor }));
          return stated === factor ? [] : warning(at, 'notice', message, msg('sheet.checkReading'));
        },
      );
    }),
  );
