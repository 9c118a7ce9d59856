/** Resolves mismatched buckets to rows and columns by re-reading the source and the target. */
import type { RowMapper } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import { batchMapper } from '../load/batch-mapper.ts';
import { LineSink } from '../load/line-sink.ts';
import { ownRows } from '../mapping/ownership.ts';
import type { ReadSpec, Shared, SourcePort } from '../ports.ts';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import type { Lines } from '../postgres/copy-text/row-reader.ts';
import { identList, qualified } from '../postgres/identifier.ts';
import type { SettledRows } from '../quarantine/settled-rows.ts';
import { bucketOf } from './bucket-sums.ts';

export type Difference = {
  table: string;
  /** Key values as text. For a keyless table, the whole row in COPY text format. */
  key: string[];
} & (
  | { kind: 'missing' }
  | { kind: 'extra' }
  | { kind: 'changed'; column: string; expected: string | null; actual: string | null }
);

export type FindDifferences = {
  source: SourcePort;
  spec: ReadSpec;
  mapper: RowMapper;
  target: pg.Client;
  schema: string;
  /** The target table to compare; may be a split table. */
  table: string;
  /** The key first, as the rows were written. */
  columns: readonly string[];
  keyColumns: number;
  shared?: Shared;
  buckets: number;
  differing: readonly number[];
  /** Upper key bound, fixed when the copy began. Change capture handles later rows. */
  upTo?: readonly string[];
  /** All target tables of the mapping, main table first. */
  tables: readonly string[];
  /** Keeps quarantined rows from being reported as missing, and corrected rows as changed. */
  asWritten?: SettledRows['asWritten'];
  /** The plan writes only the first of the rows that share a key, so the others are not missing. */
  merges: boolean;
  /** Maximum number of differences to list; the rest are only counted. */
  limit: number;
  signal: AbortSignal;
  beat?: (rows: number) => void;
};

const fieldsOf = (line: string): (string | null)[] =>
  line.split('\t').map((field) => (field === '\\N' ? null : field));

/** Unescapes a field of COPY text. */
export const readable = (field: string | null | undefined): string | null =>
  field === null || field === undefined
    ? null
    : field.replace(
        /\\([\\tnrbfv])/g,
        (_, c: string) => ({ t: '\t', n: '\n', r: '\r', b: '\b', f: '\f', v: '\v' })[c] ?? '\\',
      );

type ByKey = Map<string, string[]>;

/** Collects the lines of the mismatched buckets, grouped by key. */
const collector = ({ differing, keyColumns, buckets }: FindDifferences) => {
  const wanted = new Set(differing);
  const found: ByKey = new Map();
  const take = ({ bytes, ends }: Lines): void => {
    let start = 0;
    for (const end of ends) {
      if (wanted.has(bucketOf(bytes, start, end - 1, keyColumns, buckets))) {
        const line = bytes.toString('utf8', start, end - 1);
        const key = keyColumns === 0 ? line : line.split('\t', keyColumns).join('\t');
        const there = found.get(key);
        if (there === undefined) found.set(key, [line]);
        else there.push(line);
      }
      start = end;
    }
  };
  return { found, take };
};

const expectedLines = async (job: FindDifferences): Promise<ByKey> => {
  const { source, spec, mapper, table, tables, asWritten, signal, upTo, beat } = job;
  const { found, take } = collector(job);
  const sinks = new Map(tables.map((one) => [one, new LineSink(one === table ? take : () => undefined)]));
  const map = batchMapper({
    mapper,
    fields: spec.columns.length,
    sinks,
    ...(asWritten && { asWritten }),
  });
  let read = 0;
  for await (const batch of source.read(spec, upTo === undefined ? {} : { upTo }, signal)) {
    map(batch, read);
    read += batch.length;
    beat?.(read);
  }
  for (const { line } of sinks.values()) line.flush();
  return found;
};

const actualLines = async (job: FindDifferences, where = ownRows(job.shared)): Promise<ByKey> => {
  const { target, schema, table, columns, signal, beat } = job;
  const { found, take } = collector(job);
  let read = 0;
  const query = `SELECT ${identList(columns)} FROM ${qualified(schema, table)} t WHERE ${where}`;
  for await (const lines of copyOut(target, query, signal)) {
    take(lines);
    read += lines.ends.length;
    beat?.(read);
  }
  return found;
};

/** Multiset difference. */
const without = (lines: readonly string[], others: readonly string[]): string[] => {
  const rest = Map.groupBy(others, (line) => line);
  return lines.filter((line) => rest.get(line)?.pop() === undefined);
};

const compare = (
  job: FindDifferences,
  key: string,
  expected: readonly string[],
  actual: readonly string[],
): Difference[] => {
  const { table, columns, keyColumns } = job;
  const fields = key.split('\t');
  const head = { table, key: keyColumns === 0 ? fields : fields.map((field) => readable(field) ?? '') };
  const missing = without(expected, actual);
  const extra = without(actual, expected);
  const [wanted] = missing;
  const [found] = extra;
  if (missing.length === 1 && extra.length === 1 && wanted !== undefined && found !== undefined) {
    const there = fieldsOf(found);
    return fieldsOf(wanted).flatMap((field, i): Difference[] =>
      field === (there[i] ?? null)
        ? []
        : [
            {
              ...head,
              kind: 'changed',
              column: columns[i] ?? '',
              expected: readable(field),
              actual: readable(there[i]),
            },
          ],
    );
  }
  const gone = job.merges && actual.length > 0 ? [] : missing;
  return [
    ...gone.map((): Difference => ({ ...head, kind: 'missing' })),
    ...extra.map((): Difference => ({ ...head, kind: 'extra' })),
  ];
};

/** Both sides are read whole, at the same time, and only the lines of the differing buckets are kept. */
export const findDifferences = async (
  job: FindDifferences,
): Promise<{ found: Difference[]; more: number }> => {
  const [expected, actual] = await Promise.all([expectedLines(job), actualLines(job)]);
  // `mergeOn` also merges a row into one of another origin.
  if (job.merges && job.shared)
    for (const key of (await actualLines(job, `NOT ${ownRows(job.shared)}`)).keys()) expected.delete(key);
  const keys = new Set([...expected.keys(), ...actual.keys()]);
  const all = [...keys]
    .sort()
    .flatMap((key) => compare(job, key, expected.get(key) ?? [], actual.get(key) ?? []));
  return { found: all.slice(0, job.limit), more: Math.max(0, all.length - job.limit) };
};
