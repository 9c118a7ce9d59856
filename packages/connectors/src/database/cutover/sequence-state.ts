/** Reads and sets PostgreSQL sequences, many in one statement, and computes where one has to continue. */
import type pg from 'pg';
import type { Position } from '../ports.ts';
import { literal } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { inBatches } from '../target/run-ddl.ts';

/** `last` is one step before the next number, so it may be outside the range of a sequence that is not `called` yet. */
export type SequenceState = Record<'last' | 'step' | 'start' | 'min' | 'max', bigint> & {
  cycles: boolean;
  called: boolean;
};

/** By the sequences' SQL names. */
export type SequenceStates = Map<string, SequenceState>;

/** Name, id, `is_called` and `last_value` of each sequence. */
const valuesSql = (names: readonly string[]): string =>
  names
    .map(
      (name) => `SELECT ${literal(name)}::text AS name, tableoid AS id, is_called, last_value FROM ${name}`,
    )
    .join(' UNION ALL ');

/** The same in half the time, since PostgreSQL 18. The function returns nulls where reading the sequence would fail. */
const quickValuesSql = (names: readonly string[]): string => `
  SELECT name, name::regclass::oid AS id, d.is_called, d.last_value
  FROM unnest(ARRAY[${names.map(literal).join(', ')}]::text[]) name, pg_get_sequence_data(name::regclass) d`;

/** One join for the batch: planning one for each sequence takes longer than reading it. */
const statesSql = (values: string): string => `
  SELECT s.name, s.is_called, p.cycle_option, s.last_value, p.increment, p.start_value, p.minimum_value, p.maximum_value
  FROM (${values}) s, pg_sequence_parameters(s.id) p`;

const readBatch = async (
  client: pg.Client,
  names: readonly string[],
  isQuick: boolean,
): Promise<(string | null)[][]> => {
  if (isQuick) {
    const rows = await textRows(client, statesSql(quickValuesSql(names)));
    if (rows.every(([, isCalled]) => isCalled !== null)) return rows;
  }
  return textRows(client, statesSql(valuesSql(names)));
};

export const readStates = async (client: pg.Client, sequences: Iterable<string>): Promise<SequenceStates> => {
  const states: SequenceStates = new Map();
  const batches = inBatches([...new Set(sequences)]);
  if (batches.length === 0) return states;
  const [version] = await textRows(client, 'SHOW server_version_num');
  const isQuick = Number(version?.[0]) >= 180_000;
  for (const batch of batches) {
    for (const [name, isCalled, cycles, ...numbers] of await readBatch(client, batch, isQuick)) {
      const [value = 0n, step = 1n, start = 0n, min = 0n, max = 0n] = numbers.map((text) =>
        BigInt(text ?? 0),
      );
      const called = isCalled === 't';
      states.set(name ?? '', {
        last: called ? value : value - step,
        step,
        start,
        min,
        max,
        called,
        cycles: cycles === 't',
      });
    }
  }
  return states;
};

const isInRange = ({ min, max }: SequenceState, value: bigint): boolean => value >= min && value <= max;

export const canContinueAfter = (state: SequenceState, last: bigint): boolean =>
  isInRange(state, last) || isInRange(state, last + state.step);

export const writeStates = async (client: pg.Client, states: SequenceStates): Promise<void> => {
  for (const batch of inBatches([...states])) {
    const calls = batch.map(([name, state]) => {
      const called = isInRange(state, state.last);
      return `setval(${literal(name)}, '${called ? state.last : state.last + state.step}', ${called})`;
    });
    await client.query(`SELECT ${calls.join(', ')}`);
  }
};

/** Whether `a` comes after `b` in the direction of `step`. */
export const isBeyond = (a: bigint, b: bigint, step: bigint): boolean => (a - b) * step > 0n;

export const positionOf = ({
  last,
  step,
  start,
}: Pick<SequenceState, 'last' | 'step' | 'start'>): Position => ({
  last: `${last}`,
  step: `${step}`,
  ...(isBeyond(start, last + step, step) && { rewound: true }),
});

/** Moves `from` by whole steps until it has reached `limit`, so that a series of odd numbers stays odd. */
export const stepUpTo = (from: bigint, limit: bigint, step: bigint): bigint => {
  if (!isBeyond(limit, from, step)) return from;
  const reached = from + ((limit - from) / step) * step;
  return reached === limit ? reached : reached + step;
};

export const stepOf = ({ step = '1' }: Position): bigint => BigInt(step);

/** The `last` with which a sequence continues the other system's, without repeating a number of its own. */
export const continuation = (state: SequenceState, others: readonly Position[]): bigint => {
  const { step } = state;
  const [furthest] = others
    .filter((other) => stepOf(other) * step > 0n)
    .toSorted((a, b) => (isBeyond(BigInt(a.last), BigInt(b.last), step) ? -1 : 1));
  if (furthest === undefined) return state.last;
  const last = BigInt(furthest.last);
  if (state.cycles || (furthest.rewound && !state.called && canContinueAfter(state, last))) return last;
  return stepOf(furthest) === step ? stepUpTo(last, state.last, step) : stepUpTo(state.last, last, step);
};
