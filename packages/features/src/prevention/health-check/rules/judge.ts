/** Judges checklist items. Without evidence an item is inconclusive, never passed. */

import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import type { SiteVersion } from '@perennial/domain/delivery/fleet/rules';
import { isDrift } from '@perennial/domain/delivery/fleet/versions';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { forecast } from '../../capacity/rules/forecast.ts';
import { dayAt } from '../../capacity/rules/samples.ts';
import {
  type CapacitySeries,
  capacityLimits,
  dateOfDay,
  formatAmount,
  formatBytes,
  isDue,
  isNearlyFull,
} from '../../capacity/rules.ts';
import type { ChecklistItem, ItemResult } from '../rules.ts';

export type Verdict = Omit<ItemResult, 'id' | 'name'>;

export type SiteMonitoring = {
  availabilityPct: number | null;
  /** The period without maintenance, and how much of it has an availability and a response time. */
  periodMs: number;
  observedMs: number;
  timedMs: number;
  targetPct?: number | undefined;
  responseMs: number | null;
};

export const inconclusive = (note: Verdict['note'], ...evidence: string[]): Verdict => ({
  outcome: 'inconclusive',
  note,
  evidence,
});

export const within = (
  value: number,
  { min, max, unit }: Pick<Verdict, 'min' | 'max' | 'unit'>,
  evidence: string[] = [],
): Verdict => ({
  outcome: value >= (min ?? -Infinity) && value <= (max ?? Infinity) ? 'passed' : 'failed',
  value,
  min,
  max,
  unit,
  evidence,
});

/** A verdict needs conclusive coverage, as on the status page. The time before the first monitor has none. */
const covering = (verdict: Verdict, observedMs: number, periodMs: number): Verdict => ({
  ...(!isConclusive({ of: 'time', measured: observedMs, whole: periodMs })
    ? inconclusive('mostlyUnknown')
    : verdict),
  coverage: { observedMs: Math.min(observedMs, periodMs), periodMs },
});

export const judgeAvailability = (item: ChecklistItem, seen: SiteMonitoring): Verdict => {
  if (seen.availabilityPct === null) return inconclusive('noMonitoring');
  const verdict = within(seen.availabilityPct, { min: item.min ?? seen.targetPct ?? 99.5, unit: '%' });
  return covering(verdict, seen.observedMs, seen.periodMs);
};

export const judgeResponseTime = ({ max = 2_000 }: ChecklistItem, seen: SiteMonitoring): Verdict => {
  if (seen.responseMs === null) return inconclusive('noMonitoring');
  return covering(within(Math.round(seen.responseMs), { max, unit: 'ms' }), seen.timedMs, seen.periodMs);
};

export const judgeProbe = (
  item: ChecklistItem,
  { outcome, value, rows = [], evidence }: ProbeResult,
): Verdict => {
  // A query that fails has measured nothing, whereas an endpoint or a script that fails is itself the finding.
  const measures = item.probe?.how === 'sql' || item.probe?.how === 'promql';
  if (outcome === 'failed' && !measures) return { outcome: 'failed', evidence: [evidence] };
  if (outcome !== 'ok') return inconclusive('probeFailed', evidence);
  const bounds = item.kind === 'certificate' ? { min: item.min ?? 30, unit: 'd' } : item;
  const details = rows
    .filter((row) => row.slice(1).some((cell) => cell !== null))
    .slice(0, 10)
    .map((row) =>
      row
        .filter((cell) => cell !== null)
        .join(' · ')
        .slice(0, 300),
    );
  if (value !== undefined)
    return within(item.kind === 'certificate' ? Math.floor(value) : value, bounds, details);
  return measures || bounds.min !== undefined || item.max !== undefined
    ? inconclusive('noValue', ...details)
    : { outcome: 'passed', evidence: [evidence] };
};

/** Smaller tables count as this large, because their growth in percent means little. */
const smallTable = 10_000_000;

export const judgeTableGrowth = (
  { max = 50 }: ChecklistItem,
  { outcome, rows = [], evidence }: ProbeResult,
  before: Verdict['sizes'],
): Verdict => {
  if (outcome !== 'ok') return inconclusive('probeFailed', evidence);
  const sizes = rows
    .slice(0, 100)
    .flatMap(([bytes, table]) =>
      bytes && table && Number.isFinite(Number(bytes)) ? { table, bytes: Number(bytes) } : [],
    );
  if (sizes.length === 0) return inconclusive('noValue');
  if (!before)
    return {
      ...inconclusive(
        'baseline',
        ...sizes.slice(0, 3).map((one) => `${one.table} ${formatBytes(one.bytes)}`),
      ),
      sizes,
    };
  // A table that was not among the largest was at most as large as the smallest of them.
  const unlisted = Math.min(...before.map(({ bytes }) => bytes));
  const grown = sizes
    .map(({ table, bytes }) => {
      const old = before.find((one) => one.table === table)?.bytes;
      const percent = Math.round((100 * (bytes - (old ?? unlisted))) / Math.max(old ?? unlisted, smallTable));
      return {
        percent,
        text: `${table} ${old === undefined ? '–' : formatBytes(old)} → ${formatBytes(bytes)}`,
      };
    })
    .sort((a, b) => b.percent - a.percent);
  const texts = grown.slice(0, 3).map(({ text }) => text);
  return { ...within(Math.max(0, grown[0]?.percent ?? 0), { max, unit: '%' }, texts), sizes };
};

const judgeSeries = (series: CapacitySeries, { max }: ChecklistItem, now: number): Verdict => {
  const [last, today] = [series.samples.at(-1), dayAt(series.timeZone, now)];
  const error = series.collected?.error === undefined ? [] : [series.collected.error];
  if (!last) return inconclusive('noSamples', ...error);
  const found = forecast(series.samples, series.limit);
  const { state, limit, expected } = found;
  const amounts = [last.value, limit].flatMap((one) =>
    one === undefined ? [] : formatAmount(series.resource, one),
  );
  const evidence = [`${series.resource} ${amounts.join(' / ')}`];
  if (today - last.day > capacityLimits.staleDays) return inconclusive('stale', ...evidence, ...error);
  if (limit === undefined) return inconclusive('noLimit', ...evidence);
  const used = within(Math.round((1_000 * last.value) / limit) / 10, { max, unit: '%' }, evidence);
  const failed = used.outcome === 'failed' || isDue(found, today, series.leadDays);
  return {
    ...used,
    outcome: failed ? 'failed' : state === 'collecting' ? 'inconclusive' : 'passed',
    ...(expected === undefined
      ? { note: state !== 'full' && isNearlyFull(found) ? 'nearlyFull' : state }
      : { note: 'reaches', date: dateOfDay(expected) }),
  };
};

/** The worst of the site's series of that resource decides. */
export const judgeCapacity = (item: ChecklistItem, all: readonly CapacitySeries[], now: number): Verdict => {
  const each = all.map((series) => judgeSeries(series, item, now));
  const worst = ['failed', 'inconclusive', 'passed'].flatMap((outcome) =>
    each.filter((one) => one.outcome === outcome),
  );
  return worst[0]
    ? { ...worst[0], evidence: worst.flatMap(({ evidence }) => evidence) }
    : inconclusive('noSamples');
};

export const judgeBackupAge = (
  { max }: ChecklistItem,
  { lastGoodAt, maxAgeMs }: { lastGoodAt?: number | undefined; maxAgeMs?: number | undefined },
  now: number,
): Verdict => {
  if (lastGoodAt === undefined) return inconclusive('noBackup');
  const hours = (ms: number): number => Math.ceil(Math.max(0, ms) / 36_000) / 100;
  return within(hours(now - lastGoodAt), {
    max: max ?? (maxAgeMs === undefined ? 26 : hours(maxAgeMs)),
    unit: 'h',
  });
};

export const judgeVersions = (versions: readonly SiteVersion[]): Verdict => {
  const planned = versions.filter((one) => one.planned);
  if (planned.length === 0) return inconclusive('noVersionPlan');
  const evidence = planned.map(
    (one) => `${one.product} ${one.installed ?? '–'} ${isDrift(one) ? '≠' : '='} ${one.planned?.version}`,
  );
  return within(planned.filter(isDrift).length, { max: 0 }, evidence);
};
