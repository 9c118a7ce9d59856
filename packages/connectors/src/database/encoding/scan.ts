/** Detects the encoding of every non-ASCII value in the columns that accept any bytes. */

import type { Encoding, Source } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { isPermanentError } from '../is-permanent-error.ts';
import * as mysql from '../mysql/identifier.ts';
import { openSource } from '../open-source.ts';
import type { ReadSpec } from '../ports.ts';
import * as postgres from '../postgres/identifier.ts';
import { type ReadPace, readPaced } from '../profile/read-paced.ts';
import type { ResolveSecret } from '../resolve-connection.ts';
import { isAscii, latin1Bytes } from './codec.ts';
import { type Detected, detectEncodings, exceedsGbk } from './detect.ts';

export type ColumnScan = {
  table: string;
  column: string;
  /** The values, counted by the encodings that they may have. */
  groups: { detected: Detected[]; count: number }[];
  exceedsGbk: boolean;
};

/** `unfinished`: tables that could not be read to their end. */
export type EncodingScan = { columns: ColumnScan[]; unfinished: string[] };

/** Without `withinMs`, every row is read. */
export type ScanLimits = { withinMs?: number; signal?: AbortSignal; pace?: ReadPace | undefined };

const nonAscii: Partial<Record<Source['kind'], (column: string) => string>> = {
  mysql: (column) => {
    const name = mysql.ident(column);
    return `LENGTH(CONVERT(CONVERT(CAST(${name} AS BINARY) USING latin1) USING utf8mb4)) > LENGTH(${name})`;
  },
  postgres: (column) => `${postgres.ident(column)}::text ~ '[^\\x01-\\x7f]'`,
};

/** Lets the server skip the rows that are plain ASCII. */
const filtered = (spec: ReadSpec, kind: Source['kind']): ReadSpec => {
  const condition = nonAscii[kind];
  if (condition === undefined) return spec;
  const where = spec.columns.map(condition).join(' OR ');
  return { ...spec, where: spec.where === undefined ? where : `(${spec.where}\n) AND (${where})` };
};

const count = (scan: ColumnScan, bytes: Buffer): void => {
  const detected = detectEncodings(bytes);
  const group = scan.groups.find((one) => one.detected[0] === detected[0] && one.detected[1] === detected[1]);
  if (group) group.count += 1;
  else scan.groups.push({ detected, count: 1 });
  scan.exceedsGbk ||= detected[0] === 'gbk' && exceedsGbk(bytes);
};

export const scanEncodings = async (
  settings: Source,
  resolve: ResolveSecret,
  specs: readonly ReadSpec[],
  { withinMs, signal, pace }: ScanLimits,
): Promise<EncodingScan> => {
  const result: EncodingScan = { columns: [], unfinished: [] };
  if (specs.length === 0) return result;
  const isDatabase = !isFileSource(settings);
  // latin1 preserves every byte. A file keeps its encoding, on which its column names depend, and is judged by whole rows.
  const source = await openSource(
    isDatabase
      ? { ...settings, encoding: 'latin1', columnEncodings: {}, strictEncoding: false, parentSpelling: [] }
      : settings,
    resolve,
  );
  const bytesOf = (field: Field | undefined, line: () => Uint8Array): Buffer | undefined => {
    if (typeof field !== 'string') return field ? Buffer.from(field.bytes) : undefined;
    if (isAscii(field)) return undefined;
    return isDatabase ? latin1Bytes(field) : Buffer.from(line());
  };
  const until = Date.now() + (withinMs ?? 0);
  try {
    for (const [at, spec] of specs.entries()) {
      const { table } = spec;
      // One large table must not use up the time of all others.
      const shareMs = Math.floor((until - Date.now()) / Math.min(4, specs.length - at));
      if (withinMs !== undefined && shareMs <= 0) {
        result.unfinished.push(table);
        continue;
      }
      const timeout = withinMs === undefined ? undefined : AbortSignal.timeout(shareMs);
      const stop = AbortSignal.any([signal, timeout].filter((one) => one !== undefined));
      const scans = spec.columns.map(
        (column): ColumnScan => ({ table, column, groups: [], exceedsGbk: false }),
      );
      try {
        const batches = pace
          ? readPaced(source, spec, pace, stop)
          : source.read(filtered({ ...spec, key: [] }, settings.kind), {}, stop);
        for await (const batch of batches)
          batch.each((row, index) => {
            if (batch.fault?.(index)) return;
            for (const [i, scan] of scans.entries()) {
              const bytes = bytesOf(row[i], () => batch.raw(index));
              if (bytes) count(scan, bytes);
            }
          });
      } catch (error) {
        if (!timeout?.aborted && !isPermanentError(error)) throw error;
        result.unfinished.push(table);
      }
      result.columns.push(...scans.filter(({ groups }) => groups.length > 0));
    }
  } finally {
    await source.close();
  }
  return result;
};

/** The fewest encodings that explain a column's values, the most frequent first. `common` decides where the values do not. */
export const encodingsNeeded = ({ groups, exceedsGbk }: ColumnScan, common?: Detected): Encoding[] => {
  const needed: Detected[] = [];
  for (const { detected } of groups.toSorted(
    (a, b) => a.detected.length - b.detected.length || b.count - a.count,
  )) {
    const [first] = detected;
    if (first === undefined || detected.some((one) => needed.includes(one))) continue;
    needed.push(common !== undefined && detected.includes(common) ? common : first);
  }
  return needed.map((one) => (one === 'gbk' && exceedsGbk ? 'gb18030' : one));
};
