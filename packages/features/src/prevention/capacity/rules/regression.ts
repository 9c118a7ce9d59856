import type { Sample } from '../rules.ts';

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
export const dot = (a: readonly number[], b: readonly number[]): number =>
  a.reduce((total, value, i) => total + value * (b[i] ?? 0), 0);

/** Returns the predictors of a day: the day itself, and which weekday it is, against the first that has a sample. */
export const predictorsFor = (samples: readonly Sample[]): ((day: number) => number[]) => {
  const weekdays = [...new Set(samples.map(({ day }) => day % 7))].slice(1);
  const origin = samples[0]?.day ?? 0;
  return (day) => [day - origin, ...weekdays.map((weekday) => Number(day % 7 === weekday))];
};

export type Regression = {
  coefficients: number[];
  residuals: number[];
  /** Of XᵀX. */
  inverse: number[][];
  logDeterminant: number;
};

/** Least squares. A tiny ridge keeps it solvable where a weekday has lost all its rows. */
export const regress = (rows: readonly number[][], values: readonly number[]): Regression => {
  const columns = (rows[0] ?? []).map((_, j) => rows.map((row) => row[j] ?? 0));
  let matrix = columns.map((a, i) => [
    ...columns.map((b, j) => dot(a, b) + (i === j ? 1e-9 : 0)),
    ...columns.map((_, j) => Number(i === j)),
  ]);
  let logDeterminant = 0;
  // Gauss-Jordan elimination. The matrix is positive definite, so no rows need to be swapped.
  for (const i of columns.keys()) {
    const pivot = matrix[i]?.[i] ?? 1;
    const scaled = (matrix[i] ?? []).map((value) => value / pivot);
    logDeterminant += Math.log(pivot);
    matrix = matrix.map((row, k) =>
      k === i ? scaled : row.map((value, j) => value - (row[i] ?? 0) * (scaled[j] ?? 0)),
    );
  }
  const inverse = matrix.map((row) => row.slice(columns.length));
  const moments = columns.map((column) => dot(column, values));
  const coefficients = inverse.map((row) => dot(row, moments));
  const residuals = rows.map((row, i) => (values[i] ?? 0) - dot(row, coefficients));
  return { coefficients, residuals, inverse, logDeterminant };
};
