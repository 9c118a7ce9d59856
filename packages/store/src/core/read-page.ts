import type { mongo } from 'mongoose';
import { pageOf } from './cursor.ts';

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
