import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { pointer } from '@perennial/domain/input/faults';
import { halfCharacters } from '@perennial/domain/input/yaml/halves';
import { noReason } from '@perennial/domain/platform/reason/optional';
import { msg } from '@perennial/messages/message';
import type { Context } from 'hono';
import { z } from 'zod';
import { faultsOf, invalid } from './problem.ts';

const isJson = /^application\/([a-z.+-]+\+)?json\b/i;

const parse = <S extends z.ZodType>(schema: S, value: unknown): z.output<S> => {
  const parsed = schema.safeParse(value);
  if (!parsed.success) throw invalid(faultsOf(parsed.error));
  return parsed.data;
};

/** Rejects invalid UTF-8 instead of replacing it. */
const decode = (bytes: ArrayBuffer): string => {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw new DomainError('request.malformed', msg('request.notUtf8'));
  }
};

/** The raw text of a JSON body. An empty body counts as `{}`. */
export const readText = async (c: Context): Promise<string> => {
  const text = decode(await c.req.arrayBuffer());
  if (text.trim() === '') return '{}';
  const type = c.req.header('Content-Type');
  if (type !== undefined && !isJson.test(type))
    throw new DomainError('request.unsupportedMedia', msg('request.notJsonType', { type }));
  return text;
};

export const parseJson = <S extends z.ZodType>(
  schema: S,
  text: string,
  complete = (value: unknown): unknown => value,
): z.output<S> => {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (e) {
    throw new DomainError(
      'request.malformed',
      msg('request.notJson', { detail: e instanceof Error ? e.message : String(e) }),
    );
  }
  const body = parse(schema, complete(value));
  const broken = halfCharacters(value);
  if (broken.length > 0) throw invalid(broken);
  return body;
};

const withReason = (body: unknown): unknown => {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return body;
  const reason: unknown = Reflect.get(body, 'reason') ?? '';
  return typeof reason === 'string' && reason.trim() === '' ? { ...body, reason: noReason } : body;
};

/** @throws DomainError `request.malformed`, `request.unsupportedMedia` or `request.invalid` with every faulty field. */
export const readBody = async <S extends z.ZodType>(c: Context, schema: S): Promise<z.output<S>> => {
  const mayOmitReason =
    c.get('isReasonOptional') && schema instanceof z.ZodObject && 'reason' in schema.shape;
  return parseJson(schema, await readText(c), mayOmitReason ? withReason : undefined);
};

/** Parses the query. Each parameter may appear once, and errors have paths such as `/limit`. */
export const readQuery = <S extends z.ZodType>(c: Context, schema: S): z.output<S> => {
  const repeated = Object.entries(c.req.queries()).flatMap(([name, values]): FieldFault[] =>
    values?.length === 1
      ? []
      : [{ path: pointer([name]), code: 'repeated', ...msg('input.repeatedParameter') }],
  );
  if (repeated.length > 0) throw invalid(repeated);
  return parse(schema, c.req.query());
};
