import type { Field, SourceRow } from '@perennial/domain/delivery/migration/row/rules';

/** Restores a field from the quarantine's JSON. Bytes not marked `binary` are undecodable text. */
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

/** Restores a quarantined source row from its `decoded` JSON. */
export const refusedRow = (columns: readonly string[], decoded: string): SourceRow => {
  const fields = new Map<string, unknown>(Object.entries(JSON.parse(decoded)));
  return columns.map((column) => heldField(fields.get(column)));
};
