/** Runs every query of a mapping at one site, and checks what comes back. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { type Message, msg } from '@perennial/messages/message';
import { boundMetrics } from '../rules/mapping.ts';
import { columnsOf, statementsOf } from '../rules/statement.ts';
import {
  defaultPeriod,
  type ErpMetricId,
  type Figure,
  type MappingFile,
  metricOf,
  type Trial,
} from '../rules.ts';
import { figuresAt, type QueryDeps, queryOf, settingOf } from './query.ts';

const isNumber = (text: string): boolean => /^-?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text);

/** MySQL reads any text as 0 and any number as no date, so the sums alone would not show such a column. */
const sampleFault = (
  file: MappingFile,
  id: ErpMetricId,
  { columns: given = [], rows = [] }: ProbeResult,
): Message | undefined => {
  const columns = file.engine === 'mysql' ? given.map((name) => name.toLowerCase()) : given;
  const needed = columnsOf(id, file.metrics[id] ?? { dimensions: [] });
  const missing = needed.filter((name) => !columns.includes(name));
  if (missing.length > 0) return msg('bi.trialColumns', { missing, found: given });
  const twice = needed.find((name) => columns.indexOf(name) !== columns.lastIndexOf(name));
  if (twice) return msg('bi.trialTwice', { column: twice });
  const wrongIn = (column: string, isValid: (text: string) => boolean): string | undefined =>
    rows
      .flatMap((row) => row[columns.indexOf(column)] ?? [])
      .find((text) => !isValid(text))
      ?.slice(0, 60);
  const day = wrongIn('day', (text) => /^\d{4}-\d\d-\d\d|infinity$/.test(text));
  if (day !== undefined) return msg('bi.trialDay', { value: day });
  for (const column of ['numerator', 'denominator', metricOf(id).apart ?? 'numerator']) {
    const value = wrongIn(column, isNumber);
    if (value !== undefined) return msg('bi.trialNumber', { column, value });
  }
  return undefined;
};

const figureFault = (site: string, { metric, state, value, cause = state }: Figure): Message | undefined => {
  if (state !== 'ok' && state !== 'noData') return msg('bi.trialFailed', { site, cause });
  const isImpossible = metricOf(metric).unit === 'percent' && value !== null && (value < 0 || value > 100);
  return isImpossible ? msg('bi.trialRange', { value }) : undefined;
};

/** @throws DomainError `database.unavailable` if the site answers no query at all. */
export const tryMapping = async (
  deps: QueryDeps,
  tenant: string,
  file: MappingFile,
  site: Site,
): Promise<{ trial: Trial; faults: FieldFault[] }> => {
  const setting = { ...settingOf(site, defaultPeriod, deps.now()), file };
  const ids = boundMetrics(file);
  // An agent runs only the signed statements, which samples are not.
  const queries = ids
    .flatMap((id) => statementsOf(file, id)?.sample ?? [])
    .map((sample) => queryOf(sample, setting));
  const samples =
    site.checkAgent === undefined ? await deps.runQueries({ tenant, site: site.id, queries }) : [];
  const [first] = samples;
  if (
    first &&
    samples.every(({ outcome, evidence }) => outcome === 'failed' && !/within|timeout|_time/.test(evidence))
  )
    throw new DomainError(
      'database.unavailable',
      msg('bi.trialFailed', { site: site.id, cause: first.evidence }),
    );
  const figures = await figuresAt(
    deps,
    tenant,
    setting,
    ids.map((metric) => ({ metric, by: 'month' })),
  );
  const faults = figures.flatMap((figure, i) => {
    const sample = samples[i];
    const fault =
      (sample?.outcome === 'ok' && sampleFault(file, figure.metric, sample)) || figureFault(site.id, figure);
    return fault ? { path: `/metrics/${figure.metric}/sql`, code: 'trial', ...fault } : [];
  });
  const metrics = figures.map(({ metric, state, value, skipped, tookMs }) => ({
    metric,
    state,
    value,
    skipped,
    tookMs,
  }));
  return { trial: { site: site.id, at: deps.now(), metrics }, faults };
};
