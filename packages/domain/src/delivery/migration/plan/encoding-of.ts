import type { ColumnInfo, SchemaInfo } from '../schema-info/rules.ts';
import type { ColumnEncoding, Encoding, Source, TextSettings } from './rules.ts';

/**
 * The encoding of text that has no reliable declaration, such as MySQL's latin1, which may hold any bytes.
 */
export const encodingOf = ({ kind, encoding }: Pick<Source, 'kind' | 'encoding'>): Encoding =>
  encoding ?? (kind === 'mysql' ? 'latin1' : 'utf-8');

/** Only the settings that are given. */
export const textSettingsOf = ({
  encoding,
  columnEncodings,
  strictEncoding,
  parentSpelling,
}: TextSettings): TextSettings => ({
  ...(encoding && { encoding }),
  ...(columnEncodings && { columnEncodings }),
  ...(strictEncoding !== undefined && { strictEncoding }),
  ...(parentSpelling && { parentSpelling }),
});

export type EncodingOfColumn = (table: string, column: string) => ColumnEncoding;

/** For columns that accept any bytes. `declared` applies where the plan names no encoding. */
export const encodingsOf =
  ({ encoding, columnEncodings, strictEncoding }: TextSettings, declared: Encoding): EncodingOfColumn =>
  (table, column) => {
    const common = encoding ?? declared;
    // Decoding UTF-8 already rejects other encodings.
    return (
      columnEncodings?.[`${table}.${column}`] ?? (strictEncoding && common !== 'utf-8' ? [common] : common)
    );
  };

/** PostgreSQL's LATIN1 converts its bytes to UTF-8 whatever they are, so `encoding` has no effect there. */
export const isPostgresLatin1 = ({ engine, encoding }: SchemaInfo): boolean =>
  engine === 'postgres' && encoding === 'LATIN1';

/** Whether the source would store text of any encoding in this column. */
export const acceptsAnyBytes = (schema: SchemaInfo, { kind, type, anyBytes }: ColumnInfo): boolean => {
  if (schema.engine === 'mysql') return anyBytes === true;
  if (schema.engine === 'files') return kind === 'text';
  const holdsText = kind === 'text' || kind === 'json' || /^(text|character).*\[\]$/.test(type);
  return holdsText && (schema.encoding === 'SQL_ASCII' || isPostgresLatin1(schema));
};
