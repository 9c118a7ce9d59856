import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { hexOf } from '@perennial/domain/delivery/migration/value/binary';
import { isUnavailable } from '../is-unavailable.ts';
import type { SourcePort } from '../ports.ts';
import { EvaluationFailed } from './port.ts';
import type { Row } from './trial.ts';

/** The rehearsal and the verification cover the remaining rows. */
const limits = { rows: 10_000, distinct: 300, characters: 200_000 };

/** Distinct values of some columns, from a table's first rows. @throws EvaluationFailed if they cannot be read */
export const sampleRows = async (
  source: SourcePort,
  { from, where }: TablePlan,
  columns: readonly string[],
): Promise<Row[]> => {
  const found = new Map<string, Row>();
  if (columns.length === 0) return [];
  let [rows, characters] = [0, 0];
  try {
    for await (const batch of source.read(
      { table: from, columns, key: [], ...(where && { where }) },
      {},
      new AbortController().signal,
    )) {
      batch.each((fields) => {
        if (
          found.size === limits.distinct ||
          fields.some((field) => typeof field === 'object' && field?.undecodable)
        )
          return;
        const values = fields.map((field) =>
          typeof field === 'object' && field !== null ? hexOf(field.bytes) : field,
        );
        const key = JSON.stringify(values);
        if (found.has(key) || characters + key.length > limits.characters) return;
        characters += key.length;
        found.set(key, new Map(columns.map((name, i) => [name, values[i] ?? null])));
      });
      rows += batch.length;
      if (rows >= limits.rows || found.size === limits.distinct) break;
    }
  } catch (error) {
    throw isUnavailable(error) ? error : new EvaluationFailed('expression', error);
  }
  return [...found.values()];
};
