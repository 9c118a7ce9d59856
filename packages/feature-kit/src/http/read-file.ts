/** The body of a request as a file: JSON or YAML by its content type, with the line of every fault. */
import { DomainError } from '@perennial/domain/errors';
import { fileText } from '@perennial/domain/input/file-text';
import { halfCharacters } from '@perennial/domain/input/yaml/halves';
import type { LineOf } from '@perennial/domain/input/yaml/lines';
import { type Parsed, parseFile } from '@perennial/domain/input/yaml/parse';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { msg } from '@perennial/messages/message';
import { faultsOf, invalid } from '@perennial/service-kit/problem';
import { decodeText } from '@perennial/tabular/decode';
import { type DocumentOptions, parseDocument } from '@perennial/tabular/document';
import { TableError } from '@perennial/tabular/error';
import type { Context } from 'hono';
import type { z } from 'zod';

export type FileBody = { value: unknown; lineOf: LineOf };

const isJson = /^application\/([a-z.+-]+\+)?json\b/i;
const isYaml = /^(application|text)\/(x-)?yaml\b|^application\/([a-z.+-]+\+)?yaml\b/i;

/** @throws DomainError `request.malformed` if the bytes are not valid text. */
export const readFileText = async (c: Context): Promise<string> => {
  const text = fileText(new Uint8Array(await c.req.arrayBuffer()));
  if (text === undefined) throw new DomainError('request.malformed', msg('file.notUtf8'));
  return text;
};

/** Whether a content type says that a body is JSON or YAML. */
export const isFileBody = (type: string): boolean => isJson.test(type) || isYaml.test(type);

type Lenient = Omit<DocumentOptions, 'json'> & { encoding?: string | undefined };

const readLeniently = async (
  c: Context,
  json: boolean,
  { encoding, ...options }: Lenient,
): Promise<Parsed> => {
  const bytes = new Uint8Array(await c.req.arrayBuffer());
  try {
    return parseDocument(decodeText(bytes, encoding), { json, ...options });
  } catch (error) {
    throw error instanceof TableError
      ? new DomainError('request.malformed', error.text, error.details)
      : error;
  }
};

/**
 * With `lenient`, accepts other encodings, full-width punctuation and other spellings of the values that `check` refuses.
 * @throws DomainError `request.unsupportedMedia`, or `request.invalid` with every fault of the text.
 */
export const readFileBody = async (c: Context, lenient?: Lenient): Promise<FileBody> => {
  const type = c.req.header('Content-Type') ?? 'application/json';
  if (!isFileBody(type))
    throw new DomainError('request.unsupportedMedia', msg('request.notYamlType', { type }));
  const json = isJson.test(type);
  const parsed = lenient ? await readLeniently(c, json, lenient) : parseFile(await readFileText(c), json);
  if ('errors' in parsed) throw invalid(parsed.errors);
  const broken = halfCharacters(parsed.value);
  if (broken.length > 0) throw invalid(withLines(broken, parsed.lineOf));
  return parsed;
};

/** @throws DomainError `request.invalid` with the line of each error. */
export const parseFileAs = <T>(schema: z.ZodType<T>, { value, lineOf }: FileBody): T => {
  const parsed = schema.safeParse(value);
  if (!parsed.success) throw invalid(withLines(faultsOf(parsed.error), lineOf));
  return parsed.data;
};
