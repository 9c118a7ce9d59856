import type { Field, SourceRow } from '@perennial/domain/migration/row/rules';

/** One value as it was read. Bytes that are a value say so; all others are a text that could not be decoded. */
export const heldField = (value: unknown): Field => {
  // The quarantine shows a NUL by its symbol.
  if (typeof value === 'string') return value.replaceAll('\u2400', '\0');
  if (typeof value === 'object' && value !== null && 'hex' in value)
    return {
      bytes: Buffer.from(String(value.hex), 'hex'),
      undecodable: !('binary' in value && value.binary === true),
    };
  return null;
};

/** A row that is held back, as it was read; `decoded` is the quarantine's JSON. */
export const refusedRow = (columns: readonly string[], decoded: string): SourceRow => {
  const fields = new Map<string, unknown>(Object.entries(JSON.parse(decoded)));
  return columns.map((column) => heldField(fields.get(column)));
};
