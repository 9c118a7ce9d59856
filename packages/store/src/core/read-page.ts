import type { Scope } from '@perennial/domain/scope/rules';
import type { mongo } from 'mongoose';
import { pageOf, textCursor } from './cursor.ts';
import { inPeriod, positionAt } from './reach.ts';

type PageQuery<Row, T> = {
  filter: mongo.Filter<Row>;
  /** Ends in `_id`, so that the order is stable. */
  sort: Record<string, 1 | -1>;
  limit: number;
  item: (row: mongo.WithId<Row>) => T;
  /** The cursor key of a row. */
  cursorKey: (row: mongo.WithId<Row>) => string | number;
};

/** Reads one page of a collection, with the cursor of the next. */
export const readPage = async <Row extends mongo.Document, T>(
  rows: mongo.Collection<Row>,
  { filter, sort, limit, item, cursorKey }: PageQuery<Row, T>,
) =>
  pageOf(
    await rows
      .find(filter)
      .sort(sort)
      .limit(limit + 1)
      .toArray(),
    limit,
    item,
    cursorKey,
  );

/** Limits `position` to the scope's period and to what lies past the cursor: `$lt` for newest first, `$gt` for oldest first. */
export const positionFilter = (scope: Scope, cursor: string | undefined, past: '$lt' | '$gt') => {
  const last = textCursor(cursor);
  const { position } = { position: {}, ...inPeriod(scope, 'position', positionAt) };
  if (last === undefined) return scope.period ? { position } : {};
  return { position: { ...position, [past]: last } };
};
