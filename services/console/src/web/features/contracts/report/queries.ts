/** Queries of the quarterly report. */
import type { Cut } from '@perennial/domain/contracts/attainment/rules';
import type { ReportInput } from '@perennial/domain/contracts/attainment/schema';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { type Answers, queries } from '../../../api/reporting.ts';

export type Quarterly = Answers['reports']['quarterly'];
export type Figure = Quarterly['report']['figures'][number];
export type Metric = Answers['reports']['metrics'][number];

/** Definitions change only with a release. */
export const metricsQuery = queryOptions({
  ...queries.reports.metrics.queryOptions(),
  staleTime: Number.POSITIVE_INFINITY,
});

export type Evidence = Answers['reports']['evidence'];

export const evidenceQuery = (of: ReportInput & { figure: Metric['id'] }) =>
  queries.reports.evidence.queryOptions(of);

/** The current improvement actions, which may differ from those in a sealed report. */
export const actionsQuery = (contract: string) =>
  queryOptions({
    queryKey: ['improvements', contract],
    queryFn: ({ signal }) =>
      fetchAllPages((page) => api.get('/v1/improvements', { query: { contract, ...page }, signal })),
  });

export const quarterlyQuery = (of: ReportInput) => queries.reports.quarterly.queryOptions(of);

export type Earlier = Answers['reports']['earlier'][number];

/** The periods before a report's, the latest first. They have ended, so their figures rarely change. */
export const earlierQuery = (of: ReportInput) =>
  queryOptions({ ...queries.reports.earlier.queryOptions(of), staleTime: 5 * 60_000 });

/** SLA attainment across all customers and contracts. */
export const keptQuery = (of: { period: string; by: Cut }) => queries.sla.kept.queryOptions(of);

export const fileFormats = ['pdf', 'html', 'json', 'xlsx', 'csv'] as const;

/** `figure` limits a workbook or CSV file to one metric's records. */
export const fileOf = (
  of: ReportInput & { figure?: string },
  format: (typeof fileFormats)[number],
  lang: 'zh-CN' | 'en',
): string => `/exports/quarterly.${format}?${new URLSearchParams({ ...of, lang })}`;

export const useSeal = (of: ReportInput): (() => Promise<void>) => {
  const client = useQueryClient();
  return async () => {
    await api.post('/v1/reports/quarterly', { body: of });
    await client.invalidateQueries({ queryKey: queries.reports.quarterly.queryKey(of) });
  };
};
