import type { MetricFigure } from '@perennial/client/client';
import {
  type Chart,
  type Days,
  dimensions,
  type Filters,
  type View,
} from '@perennial/features/prevention/bi/rules';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';

export type DatedFigure = MetricFigure & Days;

export const figureAt = (
  { figures, from, to }: Days & { figures: MetricFigure[] },
  i: number,
): DatedFigure | undefined => figures[i] && { ...figures[i], from, to };

export const sitesQuery = queryOptions({
  queryKey: ['bi', 'sites'],
  queryFn: ({ signal }) => api.get('/v1/bi/sites', { signal }),
});

export const dashboardsQuery = queryOptions({
  queryKey: ['dashboards'],
  queryFn: async ({ signal }) => (await api.get('/v1/dashboards', { signal })).items,
});

/** Filters in the URL, as a query string of their own. `none` overrides a dashboard's saved ones. */
export const filtersIn = (text: string): Filters =>
  Object.fromEntries(
    [...new URLSearchParams(text)].filter(([name]) => dimensions.some((one) => one === name)),
  );
export const searchOf = (filters: Record<string, string | undefined>): string =>
  `${new URLSearchParams(Object.entries(filters).filter((entry): entry is [string, string] => entry[1] !== undefined))}` ||
  'none';

type Question = Pick<Chart, 'metric' | 'version' | 'by' | 'filters'>;

const questionKey = ({ metric, version, by, filters }: Question): string =>
  JSON.stringify({ metric, version, by, filters, kind: 'table' });

/** Moving, resizing or renaming a chart does not query the ERP again. While a new view loads, the site's last one stays. */
export const useFigures = (view: View, charts: readonly Question[], enabled = true) => {
  const keys = [...new Set(charts.map(questionKey))].sort();
  const query = useQuery({
    queryKey: ['bi', 'figures', view.site, view, keys],
    queryFn: async ({ signal }) => {
      const results = await api.post('/v1/bi/query', {
        body: { ...view, charts: keys.map((key) => JSON.parse(key)) },
        signal,
      });
      return { ...results, byKey: Object.fromEntries(keys.map((key, i) => [key, figureAt(results, i)])) };
    },
    placeholderData: (last) => (last?.site === view.site ? last : undefined),
    enabled,
    staleTime: 60_000,
    retry: false,
    refetchOnWindowFocus: false,
  });
  return {
    query,
    figureOf: (chart: Question): DatedFigure | undefined => query.data?.byKey[questionKey(chart)],
  };
};
