/** Values at which two databases tend to disagree: the limits of a type, and the neighbours of an expression's literals. */
import { createHash } from 'node:crypto';
import { integerRange } from '@perennial/domain/delivery/migration/check/numbers';
import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { labelsOf } from '@perennial/domain/delivery/migration/value/conversion';
import { printNumber, readNumber, rounded } from '@perennial/domain/delivery/migration/value/number-text';
import type { Value } from './port.ts';

const maxCombinations = 400;

/** In units of the last decimal place. */
const rangeOf = (column: ColumnInfo): { min: bigint; max: bigint } => {
  if (column.type.startsWith('year')) return { min: 1901n, max: 2155n };
  if (column.kind === 'integer') return integerRange(column);
  const max = 10n ** BigInt(column.precision ?? (column.kind === 'float' ? 6 : 15)) - 1n;
  return { min: column.unsigned ? 0n : -max, max };
};

const numbers = (column: ColumnInfo, literals: readonly string[]): string[] => {
  const scale = column.kind === 'integer' ? 0 : Math.max(0, column.scale ?? 2);
  const { min, max } = rangeOf(column);
  const unitsOf = (text: string): bigint[] => {
    const number = readNumber(text);
    return number ? [BigInt(rounded(number, scale).number.digits)] : [];
  };
  const near = ['0', ...literals].flatMap(unitsOf).flatMap((units) => [units, units + 1n, units - 1n]);
  return [...[...near, ...['1', '2.5', '100'].flatMap(unitsOf)].flatMap((units) => [units, -units]), min, max]
    .filter((units) => units >= min && units <= max)
    .map((units) => printNumber({ negative: units < 0n, digits: `${units}`.replace('-', ''), scale }));
};

const spellings = (text: string): string[] => [
  text,
  text.toLowerCase(),
  text.toUpperCase(),
  `${text} `,
  ` ${text}`,
  `${text}x`,
  text.replaceAll(/[%_]/g, '1'),
  text.replace(/[aeiouy]/i, '$&\u0301').normalize(),
  text.replace(/[A-Za-z0-9]/, (character) => String.fromCharCode(character.charCodeAt(0) + 0xfee0)),
];

const texts = ({ length = 300 }: ColumnInfo, literals: readonly string[]): string[] => {
  const sizes = literals
    .filter((one) => /^\d{1,3}$/.test(one))
    .flatMap((size) => [-1, 0, 1].map((step) => Math.max(0, Number(size) + step)));
  const filled = [...sizes, Math.min(length, 300)].flatMap((size) => ['x'.repeat(size), '无'.repeat(size)]);
  return [...literals.flatMap(spellings), '', ' ', 'a', 'A', 'a ', 'Z', '0', '无', ...filled].filter(
    (text) => [...text].length <= length,
  );
};

const days = (literals: readonly string[]): string[] =>
  [...literals, '1970-01-03', '2024-02-29', '2037-12-31']
    .map((text) => Date.parse(/^[1-9]\d{3}-\d\d-\d\d/.exec(text)?.[0] ?? ''))
    .filter((ms) => !Number.isNaN(ms))
    .flatMap((ms) => [0, -1, 1].map((step) => new Date(ms + step * 86_400_000).toISOString().slice(0, 10)));

const valuesOf = (column: ColumnInfo, literals: readonly string[]): string[] => {
  const { kind, type, labels, length = 1 } = column;
  if (labels) return labels;
  if (type.startsWith('set(')) return ['', ...labelsOf(type), labelsOf(type).join()];
  const times = ['00:00:00', '23:59:59', ...literals.flatMap((text) => text.match(/\d\d:\d\d:\d\d/) ?? [])];
  switch (kind) {
    case 'integer':
    case 'decimal':
    case 'float':
      return numbers(column, literals);
    case 'text':
      return texts(column, literals);
    case 'boolean':
      return ['t', 'f'];
    case 'date':
      return days(literals);
    case 'time':
      return times;
    case 'timestamp':
    case 'timestamptz':
      return days(literals).flatMap((day) =>
        times.map((time) => `${day} ${time}${kind === 'timestamp' ? '' : '+00'}`),
      );
    case 'bits':
      return ['0'.repeat(length), '1'.repeat(length)];
    case 'bytes':
      return ['\\x', '\\x00', '\\xff'];
    case 'json':
      return ['{}', '[]', 'null', '1', '"a"'];
    case 'uuid':
      return ['00000000-0000-0000-0000-000000000000'];
    default:
      return type.endsWith('[]') ? ['{}'] : [...literals];
  }
};

export const boundariesOf = (column: ColumnInfo, literals: readonly string[]): Value[] => [
  ...new Set(valuesOf(column, literals)),
  ...(column.nullable ? [null] : []),
];

/** Every combination if there are few. Otherwise each value at least once, and a fixed pseudo-random choice. */
export const combinations = (columns: readonly (readonly Value[])[]): Value[][] => {
  if (columns.reduce((product, { length }) => product * length, 1) <= maxCombinations)
    return columns.reduce<Value[][]>(
      (rows, values) => rows.flatMap((row) => values.map((value) => [...row, value])),
      [[]],
    );
  const longest = Math.max(...columns.map(({ length }) => length));
  const pick = (row: number, column: number): number =>
    row < longest ? row : createHash('sha256').update(`${row} ${column}`).digest().readUInt32BE();
  return Array.from({ length: Math.max(longest, maxCombinations) }, (_, row) =>
    columns.map((values, column) => values[pick(row, column) % values.length] ?? null),
  );
};
