/** Reports: a dashboard's figures as they were when it was sent or exported. */
import { Button, Stack, Text } from '@mantine/core';
import { biMessages, biPages, filtersText } from '@perennial/features/prevention/bi/messages';
import { IconMailForward } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { ButtonLink, TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { ShowMore } from '../../../parts/paged-list.tsx';
import { Rows } from '../../../parts/report-table.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { Drill, type Picked } from './drill.tsx';
import { ChartGrid, tilesOf } from './grid.tsx';
import { figureAt } from './queries.ts';

export const Reports = () => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const instant = useInstant();
  const nameOf = useNameOf();
  const query = usePagedList({
    queryKey: ['dashboards', 'reports'],
    fetchPage: (position, signal) =>
      api.get('/v1/dashboard-reports', { query: { limit: 50, ...position }, signal }),
    staleTime: 0,
  });
  if (!query.data) return query.error ? <Failed error={query.error} /> : <Loading />;
  const reports = query.data.items;
  return (
    <Stack>
      <PageTitle title={s('tab.reports')} />
      {reports.length === 0 && !query.hasNextPage ? (
        <Empty title={s('noReports')} icon={IconMailForward}>
          {s('noReports.about')}
        </Empty>
      ) : null}
      <Rows
        none={''}
        minWidth={680}
        headings={[s('number'), s('name'), r('site'), r('takenAt'), s('recipients')]}
        rows={reports.map(({ no, name, siteName, openedAt, to }) => ({
          key: no,
          cells: [
            <TextLink key="no" to="/dashboards/reports/$no" params={{ no }} size="sm">
              {no}
            </TextLink>,
            name,
            siteName,
            instant(openedAt),
            to.map((id) => nameOf('people', id)).join(', ') || s('exported'),
          ],
        }))}
      />
      <ShowMore query={query} />
    </Stack>
  );
};

export const DashboardReportPage = () => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const instant = useInstant();
  const lang = useLocale() === 'zh-CN' ? 'zh-CN' : 'en';
  const { no } = getRouteApi('/dashboards/reports/$no').useParams();
  const [pick, setPick] = useState<Picked>();
  const { data, error } = useQuery({
    queryKey: ['dashboard-reports', no],
    queryFn: ({ signal }) => api.get('/v1/dashboard-reports/{no}', { params: { no }, signal }),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const { name, siteName, dashboard, filters, charts, results } = data;
  const actions = (
    <>
      {(['pdf', 'xlsx'] as const).map((format) => (
        <Button
          key={format}
          component="a"
          href={`/exports/dashboard.${format}?${new URLSearchParams({ no, lang })}`}
          size="xs"
          variant="default"
        >
          {s(`format.${format}`)}
        </Button>
      ))}
      {dashboard ? (
        <ButtonLink size="xs" to="/dashboards" search={{ id: dashboard }}>
          {s('live')}
        </ButtonLink>
      ) : null}
    </>
  );
  return (
    <Stack gap="sm">
      <BackLink to="/dashboards" search={{ tab: 'reports' }}>
        {s('tab.reports')}
      </BackLink>
      <PageTitle title={`${name} · ${no}`} own actions={actions} />
      <Text size="sm" c="dimmed">
        {[
          siteName,
          `${results.from} – ${results.to}`,
          filtersText(r, filters),
          s('report.about', { at: instant(results.at) }),
        ]
          .filter(Boolean)
          .join(' · ')}
      </Text>
      <ChartGrid tiles={tilesOf(charts)} figureOf={(_, i) => figureAt(results, i)} onPick={setPick} />
      <Drill pick={pick} of={results} onClose={() => setPick(undefined)} />
    </Stack>
  );
};
