/** Inserts rows, reads them back, and names each row that MySQL has refused or altered. */

import { explained } from '@perennial/domain/delivery/migration/message';
import { isPermanentError } from '../../is-permanent-error.ts';
import { isUnavailable } from '../../is-unavailable.ts';
import { ident } from '../../mysql/identifier.ts';
import { SourceError } from '../../source-error.ts';
import type { Batch, Problem } from '../port.ts';
import type { Table } from './describe.ts';
import { insertSql } from './insert-sql.ts';
import {
  covering,
  exactly,
  type Layout,
  normalKey,
  rowKey,
  select,
  selectRows,
  withoutDigest,
} from './rows.ts';
import { hasCode, type Session } from './session.ts';
import { literalOf, normalOf, nullField, selectSql } from './values.ts';

export const maxProblems = 10;

/** `layout.table` is `table` itself, or its temporary copy. `isScattered`: a batch is no range of keys. */
export type Into = { session: Session; table: Table; layout: Layout; isScattered?: boolean };

export const layoutOf = ({ name, catalog, key }: Table, sent: readonly string[]): Layout => {
  const given = sent.map((wanted) => {
    const column = catalog.find((one) => one.name === wanted);
    if (!column)
      throw new SourceError(explained('deliver.gone', { name: `${name}.${wanted}` }), 'ER_BAD_FIELD_ERROR');
    return column;
  });
  return {
    table: name,
    columns: [...given, ...catalog.filter((one) => !given.includes(one))],
    keys: key.length,
    sent: sent.length,
  };
};

const shown = (fields: string): string =>
  fields === nullField ? 'NULL' : fields.replaceAll('\t', '/').slice(0, 40).toWellFormed();

const isAboutRow = (error: unknown): error is SourceError =>
  error instanceof SourceError &&
  !isUnavailable(error) &&
  !isPermanentError(error) &&
  !hasCode(
    error,
    'ER_LOCK_DEADLOCK',
    'ER_LOCK_WAIT_TIMEOUT',
    'ER_QUERY_INTERRUPTED',
    'ER_RECORD_FILE_FULL',
    'ER_NET_PACKET_TOO_LARGE',
  );

/** The server's own message does not name the value that was there first. */
const collision = async (
  { session, table, layout }: Into,
  fields: readonly string[],
): Promise<Problem | undefined> => {
  for (const key of [table.key, ...table.uniques]) {
    const values = layout.columns.flatMap((column, i) =>
      key.includes(column.name) ? { column, field: fields[i] ?? nullField } : [],
    );
    if (values.length === 0 || values.some(({ field }) => field === nullField)) continue;
    const where = values
      .map(({ column, field }) => `${ident(column.name)} = ${literalOf(column)(field)}`)
      .join(' AND ');
    const found = select(
      session,
      values.map(({ column }) => selectSql(column)),
      `${ident(layout.table)} t WHERE ${where} LIMIT 1`,
    );
    const [other] = (await Array.fromAsync(found)).flat();
    if (other === undefined) continue;
    const text = explained('deliver.collision', {
      column: `${table.name}.${values.map(({ column }) => column.name).join('/')}`,
      value: shown(values.map(({ field }) => field).join('\t')),
      other: shown(other),
      collation: values.find(({ column }) => column.collation)?.column.collation ?? 'binary',
    });
    return { table: table.name, kind: 'collision', text };
  }
  return undefined;
};

const refusal = async (into: Into, row: string, error: SourceError): Promise<Problem> => {
  const {
    table: { name: table },
    layout,
  } = into;
  const fields = row.split('\t');
  const collided = hasCode(error, 'ER_DUP_ENTRY') ? await collision(into, fields) : undefined;
  const reason = error.message.replace(/^[^:]*: | at row \d+$/g, '').replaceAll(layout.table, () => table);
  const named = layout.columns.findIndex(
    ({ name }) => reason.endsWith(`'${name}'`) || reason.endsWith(ident(name)),
  );
  const params = { table, key: shown(rowKey(layout, row)), value: shown(fields[named] ?? row), reason };
  return collided ?? { table, kind: 'refused', text: explained('deliver.refused', params) };
};

/** Returns the accepted rows. A refused statement inserts nothing, so halving it finds the rows at fault. */
export const insertRows = async (
  into: Into,
  rows: Batch,
  problems: Problem[],
  sql?: string,
): Promise<Batch> => {
  if (problems.length >= maxProblems) return [];
  try {
    await into.session.query(sql ?? insertSql(into.layout, rows, into.session.offsetMinutes));
    return rows;
  } catch (error) {
    if (!isAboutRow(error)) throw error;
    if (rows.length === 1) {
      problems.push(await refusal(into, rows[0] ?? '', error));
      return [];
    }
    const half = rows.length >> 1;
    return [
      ...(await insertRows(into, rows.slice(0, half), problems)),
      ...(await insertRows(into, rows.slice(half), problems)),
    ];
  }
};

/** Defaults such as CURRENT_TIMESTAMP must give the same local time as they do for the ERP. */
const inServerZone = async <T>({ query, offsetMinutes }: Session, work: () => Promise<T>): Promise<T> => {
  if (offsetMinutes === 0) return work();
  const minutes = Math.abs(offsetMinutes);
  await query(
    `SET time_zone = '${offsetMinutes < 0 ? '-' : '+'}${Math.floor(minutes / 60)}:${`${minutes % 60}`.padStart(2, '0')}'`,
  );
  const result = await work();
  await query("SET time_zone = '+00:00'");
  return result;
};

/** The stored row for each sent one. A table without a key must hold only these rows, and returns them in order. */
const storedRows = async (
  { session, layout, isScattered }: Into,
  sent: Batch,
): Promise<(string | undefined)[]> => {
  if (layout.keys === 0) return (await Array.fromAsync(selectRows(session, layout, 'TRUE'))).flat();
  const normal = normalKey(layout);
  const keys = sent.map((row) => rowKey(layout, row));
  const stored = new Array<string | undefined>(sent.length);
  let places: Map<string, number> | undefined;
  let next = 0;
  for (const where of (isScattered ? exactly : covering)(layout, keys))
    for await (const rows of selectRows(session, layout, where))
      for (const row of rows) {
        const key = rowKey(layout, row);
        // Both servers usually sort alike, which saves the map.
        if (key !== keys[next]) places ??= new Map(keys.map((one, i) => [normal(one), i]));
        const place = key === keys[next] ? next : places?.get(normal(key));
        if (place === undefined) continue;
        stored[place] = row;
        next = place + 1;
      }
  return stored;
};

const comparer = ({ table: { name: table }, layout }: Into) => {
  const normals = layout.columns.map(normalOf);
  const isEqual = (sent: string, stored: string, i: number): boolean => {
    const normal = normals[i];
    return (
      sent === stored ||
      (normal !== undefined && sent !== nullField && stored !== nullField && normal(sent) === normal(stored))
    );
  };
  return (sent: string, found: string | undefined): Problem | undefined => {
    if (found === undefined)
      return {
        table,
        kind: 'altered',
        text: explained('deliver.keyAltered', { table, key: shown(rowKey(layout, sent)) }),
      };
    const stored = withoutDigest(layout, found);
    if (stored === sent || (stored[sent.length] === '\t' && stored.slice(0, sent.length) === sent))
      return undefined;
    const [before, after] = [sent.split('\t'), stored.split('\t')];
    const i = before.findIndex((field, at) => !isEqual(field, after[at] ?? '', at));
    if (i === -1) return undefined;
    const text = explained('deliver.altered', {
      column: `${table}.${layout.columns[i]?.name}`,
      key: shown(rowKey(layout, sent)),
      value: shown(before[i] ?? ''),
      stored: shown(after[i] ?? ''),
    });
    return { table, kind: 'altered', text };
  };
};

export type Prepared = { rows: Batch; sql: string };

/** `stored`: the rows as MySQL has them, with all columns. */
export type Inserted = { stored: Batch; problems: Problem[] };

/** Returns the function that reads the accepted rows back. */
export const sendBatch = async (into: Into, { rows, sql }: Prepared): Promise<() => Promise<Inserted>> => {
  const problems: Problem[] = [];
  const accepted = await inServerZone(into.session, () => insertRows(into, rows, problems, sql));
  return async () => {
    const stored = await storedRows(into, accepted);
    const compare = comparer(into);
    for (let i = 0; i < accepted.length && problems.length < maxProblems; i++) {
      const problem = compare(accepted[i] ?? '', stored[i]);
      if (problem) problems.push(problem);
    }
    return { stored: stored.filter((row) => row !== undefined), problems };
  };
};

export const insertBatch = async (into: Into, batch: Prepared): Promise<Inserted> =>
  (await sendBatch(into, batch))();
