/** Evaluates a site's measurements. A missing measurement never passes. */

import { asEvidence, type Coded, evidenceIn, msg, type Text } from '@perennial/messages/plain';
import type { ResultDigest } from '../../../prevention/probe/rules.ts';
import type { Verdict } from '../../migration/verdict/rules.ts';
import type { HealthCheck, Invariant } from '../plan/rules.ts';

/**
 * One probe result. `pass` is the probe's own verdict, e.g. from an HTTP status. Without `pass` or `value` the
 * measurement failed, and `evidence` says why.
 */
export type Measurement = Coded<'evidence'> & {
  value?: string;
  pass?: boolean;
  digest?: ResultDigest;
  /** Where a page ended, unless an expected text identifies it. */
  path?: string;
  /** Of a command that failed. */
  exitCode?: number;
};

/** `value`: the median of numbers, else the last text. A later check, or the same invariant, is compared with it. */
export type HealthResult = Coded<'evidence'> & {
  id: string;
  verdict: Verdict;
  value?: string;
  path?: string;
};

/** What a check found before the upgrade. */
export type HealthBefore = { value?: string | undefined; path?: string | undefined };

/** Undefined unless the entire text is a number. */
export const numberOf = (text: string | undefined): number | undefined => {
  if (text === undefined || !/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text)) return undefined;
  const value = Number(text);
  return Number.isFinite(value) ? value : undefined;
};

export const medianOf = (numbers: readonly number[]): number | undefined => {
  const sorted = [...numbers].sort((a, b) => a - b);
  const [low, high] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return low === undefined || high === undefined ? undefined : (low + high) / 2;
};

type Evaluation = { verdict: 'passed' | 'failed' | 'inconclusive'; evidence: Text };

const evaluateMeasurement = (
  { expect, baseline }: HealthCheck,
  measured: Measurement,
  usual: string | undefined,
): Evaluation => {
  const { value, pass, path } = measured;
  const evidence = evidenceIn(measured);
  if (pass === false) return { verdict: 'failed', evidence };
  if (path !== undefined && usual !== undefined && path !== usual)
    return {
      verdict: 'failed',
      evidence: msg('health.unclear', { evidence, why: msg('health.otherPath', { path, usual }) }),
    };
  const unclear = (why: Text): Evaluation => ({
    verdict: 'inconclusive',
    evidence: msg('health.unclear', { evidence, why }),
  });
  if (expect === undefined) {
    if (pass === true) return { verdict: 'passed', evidence };
    if (value === undefined) return { verdict: 'inconclusive', evidence };
    return baseline ? { verdict: 'passed', evidence } : unclear(msg('health.noExpectation'));
  }
  if (value === undefined) return { verdict: 'inconclusive', evidence };
  const { min, max, equals } = expect;
  if (equals !== undefined && value !== equals)
    return { verdict: 'failed', evidence: msg('health.expected', { evidence, equals }) };
  if (min === undefined && max === undefined)
    return equals === undefined ? unclear(msg('health.noExpectation')) : { verdict: 'passed', evidence };
  const number = numberOf(value);
  if (number === undefined) return unclear(msg('health.notNumber'));
  if (min !== undefined && number < min)
    return { verdict: 'failed', evidence: msg('health.belowMin', { evidence, min }) };
  if (max !== undefined && number > max)
    return { verdict: 'failed', evidence: msg('health.aboveMax', { evidence, max }) };
  return { verdict: 'passed', evidence };
};

/** For taking the baseline itself: a check with no other expectation accepts any number. */
export const withoutBaseline = ({ baseline, ...check }: HealthCheck): HealthCheck =>
  baseline && check.expect === undefined ? { ...check, expect: { min: Number.NEGATIVE_INFINITY } } : check;

const typicalOf = (measured: readonly Measurement[]): string | undefined => {
  const values = measured.flatMap(({ value }) => (value === undefined ? [] : [value]));
  const numbers = values.flatMap((value) => numberOf(value) ?? []);
  return numbers.length === values.length ? medianOf(numbers)?.toString() : values.at(-1);
};

/** Undefined if the check has no baseline rule. */
const againstBaseline = (
  { baseline }: HealthCheck,
  value: string | undefined,
  before: string | undefined,
): Evaluation | undefined => {
  if (baseline === undefined) return undefined;
  const [now, then] = [numberOf(value), numberOf(before)];
  if (now === undefined || then === undefined)
    return {
      verdict: 'inconclusive',
      evidence: msg('health.notComparable'),
    };
  const most = then + (Math.abs(then) * baseline.maxIncreasePct) / 100;
  const seen = msg('health.compared', { now, then });
  return now > most && now - then > (baseline.ignoreBelow ?? 0)
    ? {
        verdict: 'failed',
        evidence: msg('health.increase', { evidence: seen, percent: baseline.maxIncreasePct }),
      }
    : { verdict: 'passed', evidence: seen };
};

/**
 * Returns the verdict, or undefined if more measurements are needed. Decides early once the failure or inconclusive
 * limit is exceeded.
 */
export const evaluateHealth = (
  check: HealthCheck,
  measured: readonly Measurement[],
  before: HealthBefore = {},
): HealthResult | undefined => {
  const { id, count = 1, failureLimit = 0, inconclusiveLimit = 0 } = check;
  const judged = measured.map((one) => evaluateMeasurement(check, one, before.path));
  const of = (verdict: Evaluation['verdict']) => judged.filter((one) => one.verdict === verdict);
  const [failed, unclear, passed] = [of('failed'), of('inconclusive'), of('passed')];
  const value = typicalOf(measured);
  const path = measured.findLast((one) => one.path)?.path;
  const result = ({ verdict, evidence }: Evaluation): HealthResult => ({
    id,
    verdict,
    ...asEvidence(
      judged.length > 1
        ? msg('health.passedOf', { passed: passed.length, total: judged.length, evidence })
        : evidence,
    ),
    ...(value === undefined ? {} : { value }),
    ...(path && { path }),
  });
  const [worst, vague, fine] = [failed.at(-1), unclear.at(-1), passed.at(-1)];
  if (worst && failed.length > failureLimit) return result(worst);
  if (vague && unclear.length > inconclusiveLimit) return result(vague);
  if (measured.length < count) return undefined;
  const compared = fine && againstBaseline(check, value, before.value);
  return result(
    compared ?? fine ?? worst ?? vague ?? { verdict: 'inconclusive', evidence: msg('health.notMeasured') },
  );
};

/** Passes only if both values are identical. */
export const evaluateInvariant = (
  { id }: Pick<Invariant, 'id'>,
  before: Measurement,
  after: Measurement,
): HealthResult => {
  const missing = [before, after].find(({ value }) => value === undefined);
  if (missing) return { id, verdict: 'inconclusive', ...asEvidence(evidenceIn(missing)) };
  const value = after.value ?? '';
  return before.value === value
    ? { id, verdict: 'passed', ...asEvidence(msg('health.unchanged', { value })), value }
    : {
        id,
        verdict: 'failed',
        ...asEvidence(msg('health.changed', { value, before: before.value ?? '' })),
        value,
      };
};
