import { faultsOf } from '@perennial/domain/input/faults';
import { z } from 'zod';
import type { HolidayRows } from './rows.ts';

const text = z.string().trim();
const named = { date: text, name: text.default('') };
const day = z.strictObject({ ...named, kind: text });
/** A day of the holiday-cn data set. */
const flaggedDay = z
  .object({ ...named, isOffDay: z.boolean() })
  .transform(({ isOffDay, ...rest }) => ({ ...rest, kind: isOffDay ? 'holiday' : 'make-up' }));

const file = z.object({ year: z.int().optional(), days: z.array(z.unknown()) });

/** Each day is parsed by itself, so that one error hides no other. */
const readDays = (days: unknown[], at: string): HolidayRows => {
  const read: HolidayRows = { rows: [], errors: [], ignored: [] };
  for (const [i, value] of days.entries()) {
    const path = `${at}/${i}`;
    const schema = Object.hasOwn(Object(value), 'isOffDay') ? flaggedDay : day;
    const parsed = schema.safeParse(value, { reportInput: true });
    if (parsed.success)
      read.rows.push({ path, dates: parsed.data.date, kind: parsed.data.kind, name: parsed.data.name });
    else read.errors.push(...faultsOf(parsed.error).map((fault) => ({ ...fault, path: path + fault.path })));
  }
  return read;
};

/** A list of days, or `{year, days}`. */
export const jsonRows = (json: unknown): HolidayRows => {
  if (Array.isArray(json)) return readDays(json, '');
  const parsed = file.safeParse(json, { reportInput: true });
  if (!parsed.success) return { rows: [], errors: faultsOf(parsed.error), ignored: [] };
  return { ...readDays(parsed.data.days, '/days'), year: parsed.data.year };
};
