/** The file that `perennial import tickets --map` takes. */
import { z } from 'zod';
import { closed } from '../../input/closed.ts';
import { type Field, headings } from './vocabulary.ts';

export const fields = Object.keys(headings) as [Field, ...Field[]];
const text = z.union([z.string().trim().min(1), z.number().transform(String)]);
const perField = <Value extends z.ZodType>(value: Value) =>
  closed(
    Object.fromEntries(fields.map((field) => [field, value.optional()])) as Record<
      Field,
      z.ZodOptional<Value>
    >,
  ).default({});

export const columnMapSchema = closed({
  source: text.optional(),
  timeZone: text.optional(),
  dateOrder: z.enum(['dmy', 'mdy']).optional(),
  commentVisibility: z.enum(['internal', 'public']).default('internal'),
  columns: perField(z.union([text.transform((one) => [one]), z.array(text)])),
  values: perField(z.record(z.string(), text)),
  defaults: perField(text),
});

export type ColumnMap = z.output<typeof columnMapSchema>;
