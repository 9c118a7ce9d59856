/** Computes metrics at a site, by the mapping that applies to it. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { invalidField, notFound } from '@perennial/domain/errors';
import type { QueryBatch, RunQueries } from '@perennial/domain/prevention/probe/batch';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { productsOf } from '../../product/queries/of-site.ts';
import { mappingOf } from '../../product/rules/defaults.ts';
import { isConnected, mappingAt } from '../rules/mapping.ts';
import { isNumeric, measuresOf, noMeasure } from '../rules/measure.ts';
import { daysOf, lengthOf } from '../rules/period.ts';
import { type Statement, statementsOf } from '../rules/statement.ts';
import {
  biLimits,
  type Chart,
  type Days,
  dimensions,
  type ErpMetricId,
  type Figure,
  type FigureState,
  type Filters,
  type MappingFile,
  type MetricMapping,
  metricOf,
  type Results,
  type View,
} from '../rules.ts';
import { requireReadable } from './readers.ts';

export type QueryDeps = { store: Store; now: () => number; runQueries: RunQueries };

export type Question = Pick<Chart, 'metric' | 'by' | 'version' | 'target' | 'filters'>;

/** Where and when metrics are computed. `days` ends today at the latest. */
export type Setting = { site: Site; days: Days; today: string; file?: MappingFile | undefined };

/** Mappings are the vendor's, and a customer's query needs them too. Those of product files come last, as defaults. */
export const mappingsOf = async (store: Store, { tenant, requestId }: Scope): Promise<MetricMapping[]> => {
  const [saved, products] = await Promise.all([
    store.metricMappings.list({ tenant, requestId, actor: systemActor }),
    productsOf(store, { tenant }),
  ]);
  return [...saved.items, ...products.flatMap((product) => mappingOf(product) ?? [])];
};

/** @throws DomainError `notFound`, also for another customer's site. */
export const findSite = async (store: Store, { customer, ...wide }: Scope, id: string): Promise<Site> => {
  const site = await store.registers.get({ ...wide, actor: systemActor }, 'sites', id);
  if (!site || (customer ?? site.customer) !== site.customer)
    throw notFound(msg('site.notFound', { site: id }));
  return site;
};

export const settingOf = (site: Site, period: string, now: number): Setting => {
  const today = dateAt(site.timeZone, now);
  const { from, to } = daysOf(period, today) ?? { from: today, to: today };
  if (from > today) throw invalidField('/period', 'future', msg('bi.periodFuture', { today }));
  const days = { from, to: to.localeCompare(today) < 0 ? to : today };
  if (lengthOf(days) > biLimits.periodYears * 366)
    throw invalidField('/period', 'tooLong', msg('bi.periodLong', { max: biLimits.periodYears }));
  return { site, days, today };
};

export const queryOf = (
  { names, id, probe }: Statement,
  { site, days, today, file }: Setting,
  given: { by?: string; filters?: Filters } = {},
): QueryBatch['queries'][number] => {
  const values: Record<string, string | undefined> = {
    ...days,
    today,
    by: given.by,
    time_zone: site.timeZone,
    near_expiry_days: `${file?.nearExpiryDays}`,
    ...Object.fromEntries(Object.entries(given.filters ?? {}).map(([name, value]) => [name, `=${value}`])),
  };
  return { id, probe, inputs: names.map((name) => values[name] ?? '') };
};

/** A state on a day needs only that day, unless its months are asked for. */
const narrowed = (setting: Setting, metric: ErpMetricId, by?: string): Setting =>
  metricOf(metric).asOf && by !== 'month'
    ? { ...setting, days: { from: setting.days.to, to: setting.days.to } }
    : setting;

const splitFilters = (
  { file }: Setting,
  metric: ErpMetricId,
  given: Filters,
): Pick<Figure, 'filters' | 'ignored'> => {
  const binding = file?.metrics[metric];
  const named = dimensions.filter((name) => given[name] !== undefined);
  const ignored = named.filter((name) => binding && !binding.dimensions.includes(name));
  const applied = named.filter((name) => !ignored.includes(name));
  return { filters: Object.fromEntries(applied.map((name) => [name, given[name]])), ignored };
};

const failureOf = ({ evidence }: ProbeResult): { state: FigureState; cause: string } => {
  if (evidence.includes('has not signed a check set')) return { state: 'unsigned', cause: evidence };
  const isTimeout = /No result within|statement timeout|max_statement_time|execution time exceeded/.test(
    evidence,
  );
  return { state: isTimeout ? 'timeout' : 'failed', cause: evidence };
};

type Bound = QueryBatch['queries'][number] & Pick<Statement, 'literal'>;

/** A statement that the customer signed earlier stays in force until they sign a new check set. */
const runSigned = async (
  runQueries: RunQueries,
  place: Omit<QueryBatch, 'queries'>,
  all: Bound[],
): Promise<ProbeResult[]> => {
  if (all.length === 0) return [];
  const results = await runQueries({ ...place, queries: all.map(({ literal: _, ...query }) => query) });
  const unsigned = all.filter((_, i) => results[i] && failureOf(results[i]).state === 'unsigned');
  if (unsigned.length === 0) return results;
  const queries = unsigned.map(({ literal, ...query }) => ({ ...query, probe: literal }));
  const earlier = await runQueries({ ...place, queries });
  return all.flatMap((one, i) => earlier[unsigned.indexOf(one)] ?? results[i] ?? []);
};

/** The statement of a question, or why there is none. */
const planOf = (
  { file }: Setting,
  { metric, by, version = metricOf(metric).version }: Question,
): Statement | FigureState => {
  const [binding, statements] = [file?.metrics[metric], file && statementsOf(file, metric)];
  if (!binding || !statements) return 'unmapped';
  if (version !== metricOf(metric).version || binding.version !== version) return 'outdated';
  return by === 'month' || binding.dimensions.includes(by) ? statements.sums : 'noDimension';
};

const outcomeOf = (
  { days }: Setting,
  { metric, by }: Question,
  result: ProbeResult,
): Partial<Figure> & { state: FigureState } => {
  const { outcome, rows = [], truncated } = result;
  if (outcome !== 'ok') return failureOf(result);
  if (truncated) return { state: 'truncated' };
  if (!isNumeric(rows)) return { state: 'failed', cause: 'A sum is NaN or infinite.' };
  const measures = measuresOf(metricOf(metric), by, days, rows);
  return { ...measures, state: measures.value === null ? 'noData' : 'ok' };
};

/** One batch for all questions, in which equal queries run once. */
export const figuresAt = async (
  { runQueries }: Pick<QueryDeps, 'runQueries'>,
  tenant: string,
  setting: Setting,
  questions: readonly Question[],
  filters: Filters = {},
): Promise<(Figure & { tookMs: number })[]> => {
  const queries = new Map<string, Bound>();
  const planned = questions.map((question) => {
    const { metric, by } = question;
    const split = splitFilters(setting, metric, { ...filters, ...question.filters });
    const plan = planOf(setting, question);
    const key = JSON.stringify([metric, by, split.filters]);
    if (typeof plan !== 'string')
      queries.set(key, {
        ...queryOf(plan, narrowed(setting, metric, by), { by, ...split }),
        literal: plan.literal,
      });
    return { question, split, plan, key };
  });
  const results = await runSigned(runQueries, { tenant, site: setting.site.id }, [...queries.values()]);
  const byKey = new Map([...queries.keys()].map((key, i) => [key, results[i]]));
  return planned.map(({ question, split, plan, key }) => {
    const { metric, by, target = setting.file?.metrics[metric]?.target } = question;
    const result = byKey.get(key);
    const outcome =
      typeof plan === 'string'
        ? { state: plan }
        : result
          ? outcomeOf(setting, question, result)
          : { state: 'failed' as const };
    const blank = { ...noMeasure, groups: [], skipped: 0, tookMs: result?.tookMs ?? 0 };
    return { metric, version: metricOf(metric).version, by, target, ...split, ...blank, ...outcome };
  });
};

const open = async (
  { store, now }: QueryDeps,
  scope: Scope,
  view: View,
  asked: readonly Pick<Question, 'metric'>[],
) => {
  const [site, mappings] = await Promise.all([findSite(store, scope, view.site), mappingsOf(store, scope)]);
  await requireReadable(store, scope, site.id, asked);
  const mapping = isConnected(site) ? mappingAt(mappings, site) : undefined;
  return { mapping, setting: { ...settingOf(site, view.period, now()), file: mapping?.file } };
};

export const queryMetrics = async (
  deps: QueryDeps,
  scope: Scope,
  view: View,
  questions: readonly Question[],
): Promise<Results> => {
  const { mapping, setting } = await open(deps, scope, view, questions);
  const figures = await figuresAt(deps, scope.tenant, setting, questions, view.filters);
  return {
    site: view.site,
    ...setting.days,
    at: deps.now(),
    mapping: mapping && {
      id: mapping.id,
      version: mapping.version,
      currency: mapping.file.currency,
      nearExpiryDays: mapping.file.nearExpiryDays,
    },
    // A database's error may name internal hosts and tables.
    figures: figures.map(({ cause, tookMs: _, ...figure }) =>
      scope.customer === undefined ? { ...figure, cause } : figure,
    ),
  };
};

export type MetricRows = Days &
  Pick<Figure, 'state' | 'filters' | 'ignored' | 'cause'> & {
    columns: string[];
    rows: (string | null)[][];
    truncated: boolean;
  };

/** The rows behind a figure: incomplete ones first, then the largest misses. */
export const queryRows = async (
  deps: QueryDeps,
  scope: Scope,
  view: View,
  metric: ErpMetricId,
): Promise<MetricRows> => {
  const setting = narrowed((await open(deps, scope, view, [{ metric }])).setting, metric);
  const split = splitFilters(setting, metric, view.filters);
  const none = { ...setting.days, ...split, columns: [], rows: [], truncated: false };
  const statement = setting.file && statementsOf(setting.file, metric)?.rows;
  if (!statement) return { ...none, state: 'unmapped' };
  const [result] = await runSigned(deps.runQueries, { tenant: scope.tenant, site: view.site }, [
    { ...queryOf(statement, setting, split), literal: statement.literal },
  ]);
  if (!result) return { ...none, state: 'failed' };
  const { outcome, columns = [], rows = [], truncated = false } = result;
  if (outcome === 'ok')
    return { ...none, columns, rows, truncated, state: rows.length === 0 && !truncated ? 'noData' : 'ok' };
  const { state, cause } = failureOf(result);
  return { ...none, state, ...(scope.customer === undefined && { cause }) };
};
