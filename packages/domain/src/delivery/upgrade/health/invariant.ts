/** Compares the whole result of an invariant with the one from before the upgrade. */
import { hash } from 'node:crypto';
import {
  asEvidence,
  type Coded,
  evidenceIn,
  msg,
  multiline,
  type Text,
  toField,
} from '@perennial/messages/message';
import type { ResultDigest } from '../../../prevention/probe/rules.ts';
import { shorten } from '../../../text/rules.ts';
import type { Invariant } from '../plan/rules.ts';
import { evaluateInvariant, type HealthResult, type Measurement } from './rules.ts';

const listedRows = 20;
const maxCarried = 48;
const fingerprint = /^rows:(\d+):[0-9a-f]{32}$/;

export const isFingerprint = (value: string): boolean => fingerprint.test(value);

/** A measurement's value: the text, or its hash if it is long. */
export const measuredValue = (text: string): string =>
  text.length <= 200 ? text : `sha256:${hash('sha256', text)}`;

/** A still shorter form, for plans with hundreds of values. */
export const carriedValue = (value: string): string =>
  value.length <= maxCarried ? value : `sha256:${hash('sha256', value).slice(0, 40)}`;

/** What the workflow keeps of a result: a single short value as it is, and otherwise a fingerprint. */
export const wholeValue = ({ count, hash: sum }: ResultDigest, single?: string | null): string =>
  typeof single === 'string' && single.length <= maxCarried && !isFingerprint(single)
    ? single
    : `rows:${count}:${sum.slice(0, 32)}`;

const linesOf = (text: string): string[] => (text === '' ? [] : text.split('\n'));

/** A multiset difference: a duplicate counts as often as it occurs. */
export const without = (rows: readonly string[], others: readonly string[]): string[] => {
  const counts = new Map<string, number>();
  for (const row of others) counts.set(row, (counts.get(row) ?? 0) + 1);
  return rows.filter((row) => {
    const left = counts.get(row) ?? 0;
    if (left > 0) counts.set(row, left - 1);
    return left === 0;
  });
};

const listed = (sign: string, rows: readonly string[]): (Text | string)[] => [
  ...rows.slice(0, listedRows).map((row) => `${sign} ${shorten(row.replace(/\p{Cc}/gu, ' '), 500)}`),
  ...(rows.length > listedRows ? [msg('health.moreRows', { count: rows.length - listedRows })] : []),
];

const differences = (before: string | undefined, after: string | undefined): (Text | string)[] => {
  if (before === undefined || after === undefined) return [msg('health.rowsNotKept')];
  const [then, now] = [linesOf(before), linesOf(after)];
  const [gone, added] = [without(then, now), without(now, then)];
  if (gone.length + added.length === 0) return [msg('health.orderChanged')];
  return [
    msg('health.rowsDiffer', { gone: gone.length, added: added.length }),
    ...listed('-', gone),
    ...listed('+', added),
  ];
};

/** `summary` is the evidence without the rows, which must stay out of workflow history. */
export const evaluateWholeResult = (
  invariant: Pick<Invariant, 'id'>,
  before: { value: string; text: string | undefined },
  after: Measurement,
): HealthResult & Partial<Coded<'summary'>> => {
  const { id } = invariant;
  const { value, digest } = after;
  if (value === undefined || !digest)
    return { id, verdict: 'inconclusive', ...asEvidence(evidenceIn(after)) };
  if (!isFingerprint(value) && !isFingerprint(before.value))
    return evaluateInvariant(invariant, { value: before.value, evidence: '' }, after);
  const { count } = digest;
  if (value === before.value)
    return { id, verdict: 'passed', ...asEvidence(msg('health.rowsUnchanged', { count })), value };
  const summary = msg('health.rowsChanged', { count, before: fingerprint.exec(before.value)?.[1] ?? 1 });
  const evidence = asEvidence(multiline([summary, ...differences(before.text, digest.text)]));
  return { id, verdict: 'failed', ...evidence, ...toField('summary', summary), value };
};

/** The values that could have come first. Without ORDER BY, that is the first cell of any row. */
export const firstCellsOf = ({ text = '' }: ResultDigest): string[] =>
  linesOf(text).flatMap((line) => {
    const [cell]: unknown[] = JSON.parse(line);
    return typeof cell === 'string' ? [measuredValue(cell)] : [];
  });
