/** Building blocks of response schemas. A schema's input type is what goes on the wire. */
import { z } from 'zod';

/** ISO 8601 in a response. Most records hold epoch milliseconds, which `present` converts. */
export const instant = z.codec(z.iso.datetime({ offset: true }), z.union([z.number(), z.string()]), {
  decode: (text) => Date.parse(text),
  encode: (at) => new Date(at).toISOString(),
});

/** An object whose fields the user defines, such as a table row or a plan. */
export const jsonObject = z.record(z.string(), z.unknown());

/** An object that has a name in the OpenAPI document and in the client's types. */
export const model = <Shape extends z.ZodRawShape>(id: string, shape: Shape): z.ZodObject<Shape> =>
  z.object(shape).meta({ id });

/** Identify a text in any language: its code in the message catalogue, and its parameters. */
export const messageFields = { messageCode: z.string().optional(), messageParams: jsonObject.optional() };

/** The same for the text in another field. */
export const codeFields = <Field extends string>(field: Field) =>
  ({
    [`${field}Code`]: messageFields.messageCode,
    [`${field}Params`]: messageFields.messageParams,
  }) as Record<`${Field}Code`, typeof messageFields.messageCode> &
    Record<`${Field}Params`, typeof messageFields.messageParams>;

export const messagesField = {
  messages: z
    .array(z.object({ message: z.string(), ...messageFields }))
    .optional()
    .describe('The codes of the listed sentences that have one'),
};

/** A finding's `evidence` and a blocker's `reason`, with the code and parameters that newer records store beside them. */
export const evidenceFields = {
  evidence: z.string(),
  ...codeFields('evidence'),
};
export const reasonFields = {
  reason: z.string(),
  ...codeFields('reason'),
};

/** The same for a finding's `remedy`. */
export const adviceFields = {
  ...messageFields,
  remedyCode: z.string().optional(),
  remedyParams: jsonObject.optional(),
};

export const list = <Item extends z.ZodType>(item: Item) => z.object({ items: z.array(item) });

/** `nextCursor` is absent on the last page. */
export const page = <Item extends z.ZodType>(item: Item) =>
  list(item).extend({ nextCursor: z.string().optional() });

/** Lets a record with readonly arrays be checked against a schema's type. */
export type Frozen<T> = unknown extends T ? T : { readonly [K in keyof T]: Frozen<T[K]> };

/** What a handler passes to `respond`. It may have further fields, which the response leaves out. */
export type ViewOf<Schema> = Frozen<z.output<Schema>>;

type FormatInstant = (ms: number) => string;

const project = (schema: z.core.$ZodType, value: unknown, format: FormatInstant): unknown => {
  if (schema === instant) return typeof value === 'number' ? format(value) : value;
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable)
    return project(schema.unwrap(), value, format);
  if (typeof value !== 'object' || value === null) return value;
  if (schema instanceof z.ZodArray && Array.isArray(value))
    return value.map((item) => project(schema.element, item, format));
  if (!(schema instanceof z.ZodObject || schema instanceof z.ZodRecord)) return value;
  const schemaOf = (key: string): z.core.$ZodType | undefined => {
    if (schema instanceof z.ZodRecord) return schema.valueType;
    return Object.hasOwn(schema.shape, key) ? schema.shape[key] : schema.def.catchall;
  };
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, inner]) => {
      const field = schemaOf(key);
      return field ? [[key, project(field, inner, format)]] : [];
    }),
  );
};

/**
 * Returns the fields of `record` that the schema declares, with instants as text. Unlike `z.encode` it does not
 * validate: a record that an older release stored must stay readable.
 */
export const present = <Schema extends z.ZodType>(
  schema: Schema,
  record: ViewOf<Schema>,
  format: FormatInstant = (ms) => new Date(ms).toISOString(),
): z.input<Schema> => project(schema, record, format) as z.input<Schema>;
