/**
 * Verifies a target that is in production. Rows written by users are exempt; all others must be unchanged
 * since the cutover.
 */
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg, multiline, toField } from '@perennial/messages/message';
import { bucketOf } from '../checksum/bucket-sums.ts';
import type { Difference } from '../checksum/find-differences.ts';
import type { Change } from '../delta/ports.ts';
import { captureEnd } from '../delta/reverse/later-writes.ts';
import type { FollowedTable } from '../delta/reverse/reverse-table.ts';
import { touchedBy } from '../delta/reverse/touched.ts';
import { shapeOf, writtenSince } from '../delta/target-rows.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import { textRows } from '../postgres/session.ts';
import { unexplainedRows } from './unexplained-rows.ts';
import {
  compareSums,
  describe,
  findDifferingRows,
  rowsIn,
  summaryOf,
  type VerifyTable,
} from './verify-table.ts';

export type VerifySince = VerifyTable & {
  /** This plan table's target tables under post-cutover capture. */
  followed: readonly FollowedTable[];
  /** Captured writes that the next sync round has yet to record. */
  waiting?: () => Promise<readonly Change[]>;
};

/** Maximum differences listed in the evidence; all are counted. */
const named = 20;
const batchSize = 1_000;

const json = (key: readonly string[]): string => JSON.stringify(key);

const keyColumnsOf = ({ writes }: VerifySince, table: string): readonly string[] =>
  writes.find((write) => write.table === table)?.upsertKey ?? [];

type Noted = { name: string; key: string };

/** The key under which a write to this row is recorded: its own, or its parent's for a split row. */
const notedAs = (job: VerifySince, { table, key }: Difference): Noted | undefined => {
  for (const { name, main, splits } of job.followed) {
    const by = main.table === table ? main.key : splits.find((split) => split.table === table)?.parent;
    const places = (by ?? []).map((column) => keyColumnsOf(job, table).indexOf(column));
    if (places.length > 0 && !places.includes(-1))
      return { name, key: json(places.map((at) => key[at] ?? '')) };
  }
  return undefined;
};

/** Returns those of the given rows that have a recorded post-cutover write. */
const noted = async ({ target, run }: VerifySince, asked: readonly Noted[]): Promise<Set<string>> => {
  const found = new Set<string>();
  for (const [name, some] of Map.groupBy(asked, (one) => one.name)) {
    const [emptied] = await textRows(
      target,
      "SELECT FROM perennial.later_write WHERE run = $1 AND name = $2 AND key = '[]'",
      [run, name],
    );
    for (let at = 0; at < some.length; at += batchSize) {
      const keys = some.slice(at, at + batchSize).map(({ key }) => key);
      const rows = await textRows(
        target,
        'SELECT k FROM unnest($3::text[]) k JOIN perennial.later_write l ON l.run = $1 AND l.name = $2 AND l.key = k::jsonb',
        [run, name, keys],
      );
      for (const key of emptied === undefined ? rows.map(([one]) => one) : keys) found.add(`${name} ${key}`);
    }
  }
  return found;
};

const waitingIn = ({ followed }: VerifySince, changes: readonly Change[]): ((one: Noted) => boolean) => {
  const emptied = changes.filter(({ op }) => op === 'truncate').map(({ table }) => table);
  const all = new Set(followed.filter(({ main }) => emptied.includes(main.table)).map(({ name }) => name));
  const keys = new Set(
    followed.flatMap((one) => touchedBy(one, changes).map(({ key }) => `${one.name} ${json(key)}`)),
  );
  return ({ name, key }) => all.has(name) || keys.has(`${name} ${key}`);
};

/** Rows written after capture ended. Includes all missing rows, since their time of deletion is unknown. */
const writtenAfterCapture = async (
  job: VerifySince,
  found: readonly Difference[],
): Promise<Set<Difference>> => {
  const { target, run, schema } = job;
  const since = await captureEnd(target, run);
  if (since === undefined) return new Set();
  const later = new Set(found.filter(({ kind }) => kind === 'missing'));
  for (const [table, some] of Map.groupBy(found, (one) => one.table)) {
    const of = { schema, table, by: keyColumnsOf(job, table), shape: await shapeOf(target, schema, table) };
    for (let at = 0; at < some.length; at += batchSize) {
      const page = some.slice(at, at + batchSize);
      const keys = new Set(
        (
          await writtenSince(
            target,
            of,
            page.map(({ key }) => key),
            since,
          )
        ).map(json),
      );
      for (const one of page) if (keys.has(json(one.key))) later.add(one);
    }
  }
  return later;
};

/** Differences in rows that no user is known to have written. */
const unexplainedKeys = async (
  job: VerifySince,
  found: readonly Difference[],
  waiting: readonly Change[],
  mayBeLater: (one: Difference) => boolean,
): Promise<Difference[]> => {
  const places = new Map(found.map((one) => [one, notedAs(job, one)]));
  const isWaiting = waitingIn(job, waiting);
  const known = await noted(
    job,
    [...places.values()].flatMap((one) => one ?? []),
  );
  const isNoted = (one: Difference): boolean => {
    const place = places.get(one);
    return place !== undefined && (isWaiting(place) || known.has(`${place.name} ${place.key}`));
  };
  const open = found.filter((one) => !isNoted(one));
  const later = await writtenAfterCapture(job, open.filter(mayBeLater));
  return open.filter((one) => !later.has(one));
};

/** `mayBeLater`: whether the target has changed where this row is, so that a user may have written it unnoticed. */
const unexplained = async (
  job: VerifySince,
  found: readonly Difference[],
  mayBeLater: (one: Difference) => boolean = () => true,
): Promise<Difference[]> => {
  if (found.length === 0) return [];
  // Read pending writes first, so that one recorded in between is not missed.
  const waiting = (await job.waiting?.()) ?? [];
  if (job.writes[0].upsertKey.length > 0) return unexplainedKeys(job, found, waiting, mayBeLater);
  return [
    ...found.filter((one) => !mayBeLater(one)),
    ...(await unexplainedRows(job, found.filter(mayBeLater), waiting)),
  ];
};

/**
 * Of differences between source and target, those that no write since the cutover explains. A row that the target lacks
 * may have been deleted there, but not where the target still has the checksum of the cutover.
 */
export const notWrittenByUsers = async (
  job: VerifySince,
  found: readonly Difference[],
): Promise<Difference[]> => {
  if (found.length === 0) return [];
  const sums = await compareSums(job);
  const compared = 'notEnded' in sums ? [] : sums.compared;
  return unexplained(job, found, ({ table, key }) => {
    const of = compared.find((one) => one.table === table);
    const line = Buffer.from(
      keyColumnsOf(job, table).length > 0 ? encodeLine(key).slice(0, -1) : key.join('\t'),
    );
    return of?.differing.includes(bucketOf(line, 0, line.length, 0, of.expected.sums.length)) === true;
  });
};

/** `written`: rows that users have written since. */
export type Sealed = { results: CheckResult[]; written: number };

/** Requires the source, frozen since the cutover. Rows replicated back to it count as user writes. */
export const verifySince = async (job: VerifySince): Promise<Sealed> => {
  const sums = await compareSums(job);
  if ('notEnded' in sums)
    return {
      results: [{ level: 'L0', id: 'counts', verdict: 'inconclusive', ...asEvidence(sums.notEnded) }],
      written: 0,
    };
  const { totals } = sums;
  const accounts: CheckResult = {
    level: 'L0',
    id: 'accounts',
    verdict: totals.read === totals.written + totals.quarantined + totals.merged ? 'passed' : 'failed',
    ...asEvidence(
      msg('verify.accounts', {
        read: String(totals.read),
        written: String(totals.written),
        quarantined: String(totals.quarantined),
        merged: String(totals.merged),
      }),
    ),
  };
  const wrong = sums.compared.filter(({ differing }) => differing.length > 0);
  const { found } = await findDifferingRows(job, wrong, Number.POSITIVE_INFINITY);
  const hasKey = job.writes[0].upsertKey.length > 0;
  const strange = await unexplained(job, found);
  const written = hasKey ? rowsIn(found) - rowsIn(strange) : found.length - strange.length;
  const head = { level: 'L2', id: 'since' } as const;
  if (strange.length === 0) {
    const evidence = asEvidence(msg('verify.onlyUserWrites', { written }));
    return { results: [accounts, { ...head, verdict: 'passed', ...evidence }], written };
  }
  const summary = msg('verify.unexplained', { summary: summaryOf(strange, 0) });
  const evidence = asEvidence(multiline([summary, ...strange.slice(0, named).map(describe)]));
  return {
    results: [accounts, { ...head, verdict: 'failed', ...evidence, ...toField('summary', summary) }],
    written,
  };
};
