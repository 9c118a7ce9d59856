import { isTimeZone } from '@perennial/domain/contracts/calendar/zone';
import { type RegisterName, type RegisterRow, registers } from '@perennial/domain/customers/register/schema';
import type { FieldFault } from '@perennial/domain/errors';
import { faultsOf } from '@perennial/domain/input/faults';
import { msg } from '@perennial/messages/message';

/** A name that is no time zone would make every instant of the row's tickets unwritable. */
const zoneFaults = (row: unknown, at: string): FieldFault[] =>
  typeof row === 'object' &&
  row !== null &&
  'timeZone' in row &&
  typeof row.timeZone === 'string' &&
  !isTimeZone(row.timeZone)
    ? [
        {
          path: `${at}/timeZone`,
          code: 'unknown',
          ...msg('input.timeZone'),
        },
      ]
    : [];

/** Rows as the register has them, without those that have `errors`; `at` says where row `i` stands in what the caller sent. */
export const parseTable = <N extends RegisterName>(
  name: N,
  rows: readonly unknown[],
  at: (i: number) => string,
): { good: RegisterRow<N>[]; errors: FieldFault[] } => {
  const errors: FieldFault[] = [];
  const good: RegisterRow<N>[] = [];
  rows.forEach((row, i) => {
    const parsed = registers[name].safeParse(row, { reportInput: true });
    if (parsed.success) good.push(parsed.data as RegisterRow<N>);
    else for (const fault of faultsOf(parsed.error)) errors.push({ ...fault, path: `${at(i)}${fault.path}` });
    errors.push(...zoneFaults(row, at(i)));
  });
  return { good, errors };
};
