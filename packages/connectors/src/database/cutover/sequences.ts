/** Moves PostgreSQL sequences past the numbers that are in use, so that the next insert works. */
import { columnKey } from '@perennial/domain/delivery/migration/coverage/sequences';
import type pg from 'pg';
import type { Counter, Position } from '../ports.ts';
import { acrossSessions, type Sessions } from '../postgres/across-sessions.ts';
import { ident, isOneOf, literal, nameSql, placeSql, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { inBatches } from '../target/run-ddl.ts';
import {
  canContinueAfter,
  continuation,
  positionOf,
  readStates,
  type SequenceState,
  type SequenceStates,
  stepOf,
  stepUpTo,
  writeStates,
} from './sequence-state.ts';

/** `direct`: the column holds the sequence's numbers themselves, not something made of them such as `'SO' || n`. */
type Use = {
  table: string;
  column: string;
  sequence: string;
  direct: boolean;
  /** The column is unique by itself. */
  unique: boolean;
  readable: boolean;
  writable: boolean;
};

/** Given a table, `pg_get_expr` opens it, which is slow for thousands. Only a generated column's expression needs it. */
const defaultSql =
  "pg_get_expr(f.adbin, CASE WHEN strpos(f.adbin::text, '{VAR ') > 0 THEN f.adrelid ELSE 0 END)";

/** A column uses a sequence that it owns (serial, identity) or that its default calls. */
const usesSql = (schema: string, tables: readonly string[]): string => `
  WITH used AS (
    SELECT objid AS sequence, refobjid AS relation, refobjsubid AS attnum FROM pg_depend
    WHERE classid = 'pg_class'::regclass AND refclassid = 'pg_class'::regclass AND deptype IN ('a', 'i')
    UNION
    SELECT d.refobjid, f.adrelid, f.adnum FROM pg_attrdef f
    JOIN pg_depend d ON d.classid = 'pg_attrdef'::regclass AND d.objid = f.oid AND d.refclassid = 'pg_class'::regclass
  )
  SELECT ${nameSql(schema)}, a.attname, sn.nspname, s.relname,
         y.typcategory = 'N' AND coalesce(${defaultSql} ~ '^[(]?nextval[(].*::regclass[)]([)]::[a-z]+)?$', true),
         has_table_privilege(s.oid, 'SELECT'), has_table_privilege(s.oid, 'UPDATE'),
         EXISTS (SELECT FROM pg_index i WHERE i.indrelid = c.oid AND i.indisunique AND i.indkey[0] = a.attnum AND i.indclass[1] IS NULL)
  FROM used u
  JOIN pg_class s ON s.oid = u.sequence AND s.relkind = 'S'
  JOIN pg_namespace sn ON sn.oid = s.relnamespace
  JOIN pg_class c ON c.oid = u.relation
  JOIN pg_namespace n ON n.oid = c.relnamespace
  JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = u.attnum
  JOIN pg_type y ON y.oid = a.atttypid
  LEFT JOIN pg_attrdef f ON f.adrelid = c.oid AND f.adnum = a.attnum
  WHERE ${isOneOf(schema, tables)} ORDER BY 1, 2`;

export const usesIn = async (client: pg.Client, schema: string, tables: readonly string[]): Promise<Use[]> =>
  (await textRows(client, usesSql(schema, tables))).map(
    ([table, column, space, name, direct, readable, writable, unique]) => ({
      table: table ?? '',
      column: column ?? '',
      sequence: placeSql({ schema: space ?? '', table: name ?? '' }),
      unique: unique === 't',
      direct: direct === 't',
      readable: readable === 't',
      writable: writable === 't',
    }),
  );

/** The position of each column's sequence. Leaves out sequences that the user may not read, and columns with several. */
export const readCounters = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
): Promise<Counter[]> => {
  const byColumn = Map.groupBy(await usesIn(client, schema, tables), columnKey);
  const uses = [...byColumn.values()]
    .flatMap((own) => (own.length === 1 ? own : []))
    .filter(({ readable }) => readable);
  const states = await readStates(
    client,
    uses.map(({ sequence }) => sequence),
  );
  return uses.flatMap(({ table, column, sequence }) => {
    const state = states.get(sequence);
    return state ? [{ table, column, ...positionOf(state) }] : [];
  });
};

/** The other system's positions: by the columns of this one, and by the names of its sequences. */
export type Issued = { counters?: readonly Counter[]; named?: ReadonlyMap<string, Position> };

/** The columns that use a sequence. `greatest`: a unique column's greatest value as it is printed; null if it has none. */
export type SequenceUses = (Use & { greatest?: string | null })[];

const readGreatest = async (client: pg.Client, schema: string, uses: SequenceUses): Promise<void> => {
  for (const batch of inBatches(uses)) {
    const queries = batch.map(
      ({ table, column }) => `(SELECT max(${ident(column)}) FROM ${qualified(schema, table)})`,
    );
    const [values = []] = await textRows(client, `SELECT ${queries.join(', ')}`);
    for (const [i, use] of batch.entries()) use.greatest = values[i];
  }
};

/** Needs nothing of the other system, so a cutover reads it while that one is being read. */
export const readUses = async (
  sessions: Sessions,
  schema: string,
  tables: readonly string[],
): Promise<SequenceUses> => {
  const uses: SequenceUses = await usesIn(sessions[0], schema, tables);
  const keys = uses.filter(({ direct, unique }) => direct && unique);
  await acrossSessions(sessions, keys, (client, share) => readGreatest(client, schema, share));
  return uses;
};

/** The furthest stored number that the sequence has to pass, if the column's greatest value already tells it. */
const knownFurthest = (
  { greatest }: SequenceUses[number],
  { last, step, max, cycles }: SequenceState,
): bigint | undefined => {
  if (greatest === null) return last;
  if (greatest === undefined || step < 0n || !/^-?\d+$/.test(greatest)) return undefined;
  const value = BigInt(greatest);
  const isInSeries = !cycles && value <= max - step && (value - last) % step === 0n;
  return value <= last || isInSeries ? value : undefined;
};

/**
 * A query for the furthest stored number that the sequence has to pass. One that continues the other system's series
 * passes only numbers that would collide: another plant's even numbers, or last year's, do not move it.
 */
const storedSql = (schema: string, use: Use, state: SequenceState, continues: boolean): string[] => {
  const { last, step, min, max, cycles } = state;
  if (!use.direct || cycles || (continues && !use.unique)) return [];
  const column = ident(use.column);
  // A placeholder row at the very end of the range must not exhaust the sequence.
  const [furthest, range] =
    step > 0n ? ['max', `${last} AND ${max - step}`] : ['min', `${min - step} AND ${last}`];
  const inSeries = continues ? ` AND mod(${column}::numeric - (${last}), ${step}) = 0` : '';
  return [
    `SELECT ${literal(use.sequence)}, ${furthest}(${column})::bigint FROM ${qualified(schema, use.table)} WHERE ${column} BETWEEN ${range}${inSeries}`,
  ];
};

/** Computes what `setSequences` would do. A sequence whose range does not reach the wanted number is not moved. */
export const planSequences = async (
  client: pg.Client,
  schema: string,
  uses: SequenceUses,
  { counters = [], named = new Map() }: Issued,
): Promise<SequenceStates> => {
  const byColumn = Map.groupBy(counters, columnKey);
  const links = Map.groupBy(
    [
      ...uses.map((use) => ({ sequence: use.sequence, positions: byColumn.get(columnKey(use)) ?? [] })),
      ...[...named].map(([name, position]) => ({ sequence: qualified(schema, name), positions: [position] })),
    ],
    ({ sequence }) => sequence,
  );
  const states = await readStates(client, links.keys());
  const moved: SequenceStates = new Map();
  const move = (sequence: string, state: SequenceState, last: bigint): void => {
    if (last === state.last || !canContinueAfter(state, last)) return;
    state.last = last;
    moved.set(sequence, state);
  };
  for (const [sequence, state] of states)
    move(
      sequence,
      state,
      continuation(state, links.get(sequence)?.flatMap(({ positions }) => positions) ?? []),
    );
  const queries: string[] = [];
  for (const use of uses) {
    const state = states.get(use.sequence);
    if (state === undefined) continue;
    const furthest = knownFurthest(use, state);
    const continues = (byColumn.get(columnKey(use)) ?? []).some((counter) => stepOf(counter) === state.step);
    if (furthest === undefined) queries.push(...storedSql(schema, use, state, continues));
    else move(use.sequence, state, stepUpTo(state.last, furthest, state.step));
  }
  for (const batch of inBatches(queries))
    for (const [sequence, stored] of await textRows(client, batch.join(' UNION ALL '))) {
      const state = states.get(sequence ?? '');
      if (sequence && stored && state)
        move(sequence, state, stepUpTo(state.last, BigInt(stored), state.step));
    }
  return moved;
};

/** Lets the named sequences and those of these tables continue the other system's. Idempotent. Returns the columns. */
export const setSequences = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
  issued: Issued = {},
): Promise<string[]> => {
  const uses = await usesIn(client, schema, tables);
  await writeStates(client, await planSequences(client, schema, uses, issued));
  return uses.map(({ table, column }) => `${table}.${column}`);
};
