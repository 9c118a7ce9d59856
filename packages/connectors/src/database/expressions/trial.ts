/** Evaluates checks and generated columns of one table on both servers, on boundary values and on real rows. */
import type { ExpressionDifference } from '@perennial/domain/delivery/migration/check/rules';
import { sqlText } from '@perennial/domain/delivery/migration/target/names';
import { boundariesOf, combinations } from './boundaries.ts';
import { isSameValue, type Pair } from './pairs.ts';
import {
  type Definition,
  EvaluationFailed,
  type Evaluator,
  evaluateEach,
  type Result,
  type Value,
} from './port.ts';

/** By the source's column. */
export type Row = ReadonlyMap<string, Value>;

export type Trial = {
  source: Evaluator;
  target: Evaluator;
  /** The source's table. */
  table: string;
  pairs: readonly Pair[];
  /** Distinct values of these columns in real rows. */
  sample: (columns: readonly string[]) => Promise<Row[]>;
};

/** Undefined: both servers agree. */
export type Outcome = Pick<ExpressionDifference, 'outcome' | 'example'> | undefined;

export const untested: Outcome = { outcome: 'untested' };

export const unlessFailed = (work: Promise<Outcome>): Promise<Outcome> =>
  work.catch((error: unknown) => {
    if (error instanceof EvaluationFailed) return untested;
    throw error;
  });

export const shown = (result: Result): string => {
  if (typeof result !== 'string') return result === null ? 'NULL' : 'ERROR';
  const text = result.length > 40 ? `${result.slice(0, 40).toWellFormed()}…` : result;
  return /^(-?[\d.]+|true|false)$/.test(text) ? text : sqlText(text);
};

type Case = { source: Row; target: Row; isReal: boolean };

/** Empty if the target reads a column that has no single source. `stored` is also read from real rows. */
const casesOf = async (
  trial: Trial,
  ours: readonly Definition[],
  theirs: readonly Definition[],
  stored: string[] = [],
): Promise<Case[]> => {
  const pairs = [
    ...ours.flatMap(({ columns }) =>
      columns.map((name) => trial.pairs.find(({ from }) => from.name === name)),
    ),
    ...theirs.flatMap(({ columns }) => columns.map((name) => trial.pairs.find(({ to }) => to.name === name))),
  ];
  if (pairs.includes(undefined)) return [];
  const used = trial.pairs.filter((pair) => pairs.includes(pair));
  const inputs = [...new Set(used.map(({ from }) => from))];
  const literals = [
    ...[...ours, ...theirs].flatMap((definition) => definition.literals),
    ...used.flatMap(({ plan: { value } }) => ('codes' in value ? Object.keys(value.codes.map) : [])),
  ];
  const isValid = (column: string, value: Value): boolean =>
    (value === null || trial.source.holds(trial.table, column, value)) &&
    used.every(({ from, convert }) => from.name !== column || convert(value) !== undefined);
  const names = inputs.map(({ name }) => name);
  const boundaries = combinations(
    inputs.map((column) => boundariesOf(column, literals).filter((value) => isValid(column.name, value))),
  );
  const real = (await trial.sample([...new Set([...names, ...stored])])).filter((row) =>
    names.every((name) => isValid(name, row.get(name) ?? null)),
  );
  const caseOf = (source: Row, isReal: boolean): Case => ({
    source,
    target: new Map(
      used.map(({ from, to, convert }) => [to.name, convert(source.get(from.name) ?? null) ?? null]),
    ),
    isReal,
  });
  return [
    ...boundaries.map((values) => caseOf(new Map(names.map((name, i) => [name, values[i] ?? null])), false)),
    ...real.map((row) => caseOf(row, true)),
  ];
};

const resultsOf = (
  trial: Trial,
  side: 'source' | 'target',
  definition: Definition,
  cases: readonly Case[],
): Promise<Result[]> =>
  evaluateEach(
    trial[side],
    definition,
    cases.map((one) => definition.columns.map((name) => one[side].get(name) ?? null)),
  );

/** A case without an expected result cannot occur in the source, and does not count. */
const compareResults = (
  cases: readonly Case[],
  expected: readonly Result[],
  actual: readonly Result[],
  isSame: (a: Result, b: Result) => boolean,
): Outcome => {
  if (expected.every((result) => result === undefined)) return untested;
  const at = expected.findIndex((result, i) => result !== undefined && !isSame(result, actual[i]));
  const first = cases[at];
  if (first === undefined) return undefined;
  if (first.isReal) return { outcome: 'differs' };
  const input = [...first.source].map(([name, value]) => `${name} = ${shown(value)}`).join(', ');
  return { outcome: 'differs', example: { input, source: shown(expected[at]), target: shown(actual[at]) } };
};

/** Whether both sets of checks accept the same rows. */
export const compareChecks = async (
  trial: Trial,
  ours: readonly Definition[],
  theirs: readonly Definition[],
): Promise<Outcome> => {
  const cases = await casesOf(trial, ours, theirs);
  const accepted = async (side: 'source' | 'target', checks: readonly Definition[]): Promise<Result[]> => {
    let all: Result[] = cases.map(() => 'true');
    for (const check of checks) {
      const results = await resultsOf(trial, side, check, cases);
      all = all.map((result, i) => (result === 'true' ? results[i] : result));
    }
    return all;
  };
  return compareResults(
    cases,
    await accepted('source', ours),
    await accepted('target', theirs),
    (a, b) => a === (b ?? 'false'),
  );
};

/** For a real row, the expected result is the one that the source has stored. */
export const compareGenerated = async (
  trial: Trial,
  pair: Pair,
  ours: Definition,
  theirs: Definition,
): Promise<Outcome> => {
  const cases = await casesOf(trial, [ours], [theirs], [ours.name]);
  const evaluated = cases.filter(({ isReal }) => !isReal || ours.isOverridable);
  const results = [
    ...(await resultsOf(trial, 'source', ours, evaluated)),
    ...cases.slice(evaluated.length).map(({ source }) => source.get(ours.name)),
  ];
  const expected = results.map((result) => (result === undefined ? undefined : pair.convert(result)));
  const possible = cases.filter((_, i) => expected[i] !== undefined);
  const actual = await resultsOf(trial, 'target', theirs, possible);
  return compareResults(
    possible,
    expected.filter((result) => result !== undefined),
    actual,
    (a, b) => isSameValue(pair, a, b),
  );
};
