/** The request schemas of a record type. */
import { z } from 'zod';
import { dayOf } from '../../contracts/calendar/dates.ts';
import { registerId } from '../../customers/register/id.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { reasonText } from '../reason/schema.ts';
import { type Field, isStandard, type RecordType, type StandardType, statesOf } from './define.ts';

export const date = z.string().refine((value) => dayOf(value) !== undefined, rule('input.date'));

const schemaOf = (field: Field): z.ZodType => {
  switch (field.kind) {
    case 'text':
      return text(field.max);
    case 'bilingual':
      return closed({ zh: text(field.max), en: text(field.max) });
    case 'choice':
      return z.enum(field.values);
    case 'number':
      return (field.whole ? z.int() : z.number()).min(field.min).max(field.max);
    case 'boolean':
      return z.boolean();
    case 'date':
      return date;
    default:
      return registerId;
  }
};

export const fieldsShape = (
  { fields }: RecordType,
  keep: (name: string, field: Field) => unknown = () => true,
): Record<string, z.ZodType> =>
  Object.fromEntries(
    Object.entries(fields)
      .filter(([name, field]) => keep(name, field))
      .map(([name, field]) => [name, field.optional ? schemaOf(field).optional() : schemaOf(field)]),
  );

export type RecordUpdate = { reason: string; state?: string; [field: string]: unknown };

export const createBody = (type: StandardType): z.ZodType<Record<string, unknown>> =>
  closed(fieldsShape(type));

export const updateBody = (type: StandardType): z.ZodType<RecordUpdate> => {
  // Null removes an optional value.
  const editableFields = Object.entries(type.fields)
    .filter(([, { editable }]) => editable)
    .map(([name, field]): [string, z.ZodType] => [
      name,
      field.optional ? schemaOf(field).nullable() : schemaOf(field),
    ]);
  const changes = z
    .object({ ...Object.fromEntries(editableFields), state: z.enum(statesOf(type)) })
    .partial().shape;
  return closed({ ...changes, reason: reasonText }).refine((body) => Object.keys(body).length > 1, {
    path: ['state'],
    ...rule('record.nothingToChange', { fields: Object.keys(changes) }),
  });
};

export type RecordQuery = { limit?: number; cursor?: string; [filter: string]: unknown };

export const listQuery = (type: RecordType) => {
  const limit = z.coerce.number().int().min(1).max(200);
  return (isStandard(type) ? z.strictObject : z.object)({
    ...z.object(fieldsShape(type, (name) => type.indexes?.includes(name))).partial().shape,
    ...(isStandard(type) && { state: z.enum(statesOf(type)).optional() }),
    limit: type.unpaged ? limit.optional() : limit.default(50),
    cursor: z.string().max(4_000).optional(),
  });
};
