/** Opaque paging cursors: JSON in base64url. */
import { type DomainError, invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';

export const encodeCursor = (at: unknown): string => Buffer.from(JSON.stringify(at)).toString('base64url');

const bad = (): DomainError => invalidField('/cursor', 'invalid', msg('request.badCursor'));

const decode = (cursor: string): unknown => {
  try {
    return JSON.parse(Buffer.from(cursor, 'base64url').toString());
  } catch {
    throw bad();
  }
};

export const numberCursor = (cursor: string | undefined): number | undefined => {
  if (cursor === undefined) return undefined;
  const at = decode(cursor);
  if (typeof at !== 'number' || !Number.isSafeInteger(at)) throw bad();
  return at;
};

export const textCursor = (cursor: string | undefined): string | undefined => {
  if (cursor === undefined) return undefined;
  const at = decode(cursor);
  if (typeof at !== 'string') throw bad();
  return at;
};

/** A sort value and the `_id` that breaks its ties. */
export const pairCursor = (cursor: string | undefined): [string | number, string] | undefined => {
  if (cursor === undefined) return undefined;
  const at = decode(cursor);
  const [value, id]: unknown[] = Array.isArray(at) ? at : [];
  if ((typeof value !== 'string' && typeof value !== 'number') || typeof id !== 'string') throw bad();
  return [value, id];
};

/** Builds a page from `limit + 1` rows. The extra row shows that there is a next page. */
export const pageOf = <Row, T>(
  rows: Row[],
  limit: number,
  item: (row: Row) => T,
  cursorKey: (row: Row) => unknown,
) => {
  const shown = rows.slice(0, limit);
  const last = shown.at(-1);
  return {
    items: shown.map(item),
    ...(rows.length > limit && last !== undefined ? { nextCursor: encodeCursor(cursorKey(last)) } : {}),
  };
};
