import { Alert, Badge, Grid, Stack } from '@mantine/core';
import type { CapacitySummary } from '@perennial/client/client';
import { capacityMessages, capacityPages } from '@perennial/features/prevention/capacity/messages';
import { formatAmount, kindOf } from '@perennial/features/prevention/capacity/rules';
import { IconChartLine } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { TimeChart } from '../../../parts/chart/time-chart.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { Rows, Section as TableSection } from '../../../parts/report-table.tsx';
import { Section } from '../../../parts/section.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { CheckSetStatus } from '../check-set/index.ts';
import { AddSample, SeriesSettings } from './forms.tsx';

const { useSearch } = getRouteApi('/prevention');

/** Noon in China, which is the same date in most zones. */
const timeOf = (date: string): number => Date.parse(`${date}T04:00:00Z`);

const useTexts = () => {
  const s = useMessages(capacityPages);
  const r = useMessages(capacityMessages);
  const nameOf = useNameOf();
  return ({
    site,
    resource,
    value,
    limit,
    state,
    expected,
    earliest,
    latest,
    ticket,
    due,
  }: CapacitySummary) => {
    const [kind, own] = [kindOf(resource), resource.split('-').slice(1).join('-')];
    const forecast = expected ? r('note.reaches', { date: expected }) : r(`note.${state}`);
    return {
      name: [nameOf('sites', site), r(`item.${kind}`), own].filter(Boolean).join(' · '),
      used: [value, limit].map((one) => (one === undefined ? '–' : formatAmount(resource, one))).join(' / '),
      forecast: due ? (
        <Badge variant="light" color="red">
          {forecast}
        </Badge>
      ) : (
        forecast
      ),
      range: earliest && (latest ? s('between', { earliest, latest }) : s('orLater', { earliest })),
      ticket: ticket && <SubjectLink type="ticket" id={ticket} />,
    };
  };
};

const Series = ({ id }: { id: string }) => {
  const s = useMessages(capacityPages);
  const [textsOf, { can }] = [useTexts(), useMe()];
  const { data: series, error } = useQuery({
    queryKey: ['capacity', id],
    queryFn: ({ signal }) => api.get('/v1/capacity-forecasts/{id}', { params: { id }, signal }),
  });
  if (!series) return error ? <Failed error={error} /> : <Loading />;
  const { resource, samples, path, limit, perDay, collectionError } = series;
  const { name, used, forecast, range, ticket } = textsOf(series);
  const format = (value: number): string => formatAmount(resource, value);
  const ahead = path.map((point) => ({ ...point, at: timeOf(point.date) }));
  const actions = (
    <>
      {can('capacity.write') ? <AddSample series={series} /> : null}
      {can('health-check.write') ? <SeriesSettings series={series} /> : null}
    </>
  );
  return (
    <Section title={name} actions={actions}>
      {collectionError ? (
        <Alert color="orange">{s('capacity.failed', { error: collectionError })}</Alert>
      ) : null}
      <CheckSetStatus site={series.site} />
      <Grid gap="lg">
        <Grid.Col span={{ base: 12, md: 8 }}>
          <TimeChart
            label={s('chart', { name })}
            lines={[
              {
                name: s('used'),
                points: samples.slice(-180).map(({ date, value }) => ({ at: timeOf(date), value })),
              },
              ...(ahead.length > 0 ? [{ name: s('forecast'), points: ahead, dashed: true }] : []),
            ]}
            band={ahead.length > 0 ? { name: s('range'), points: ahead } : undefined}
            limit={limit === undefined ? undefined : { name: s('limit'), value: limit }}
            format={format}
            height={260}
          />
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4 }}>
          <Facts
            rows={[
              [s('used'), used],
              [s('forecast'), forecast],
              [s('range'), range],
              [s('growth'), perDay && format(perDay)],
              [s('since'), series.since],
              [s('sampledOn'), series.sampledOn],
              [s('leadDays'), series.leadDays],
              [s('ticket'), ticket],
            ]}
          />
        </Grid.Col>
      </Grid>
    </Section>
  );
};

const urgencyOf = ({ state, expected = '9' }: CapacitySummary): string => (state === 'full' ? '0' : expected);

export const CapacityTab = () => {
  const s = useMessages(capacityPages);
  const r = useMessages(capacityMessages);
  const [textsOf, { can }, { id }] = [useTexts(), useMe(), useSearch()];
  const { data, error } = useQuery({
    queryKey: ['capacity'],
    queryFn: ({ signal }) => fetchAllPages((query) => api.get('/v1/capacity-forecasts', { query, signal })),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const all = data.toSorted((a, b) => urgencyOf(a).localeCompare(urgencyOf(b)));
  const shown = all.find((one) => one.id === id) ?? all[0];
  const add = can('health-check.write') ? <SeriesSettings /> : null;
  if (!shown)
    return (
      <Empty title={s('capacity.empty')} icon={IconChartLine} action={add}>
        {s('capacity.emptyHint')}
      </Empty>
    );
  return (
    <Stack gap="lg">
      <Series id={shown.id} />
      <TableSection title={r('capacity')} actions={add}>
        <Rows
          headings={[s('resource'), s('used'), s('forecast'), s('range'), s('ticket')]}
          none=""
          minWidth={820}
          rows={all.map((series) => {
            const { name, used, forecast, range, ticket } = textsOf(series);
            const link = (
              <TextLink
                key="name"
                to="/prevention"
                search={{ tab: 'capacity', id: series.id }}
                size="sm"
                fw={series === shown ? 600 : 400}
              >
                {name}
              </TextLink>
            );
            return { key: series.id, cells: [link, used, forecast, range, ticket] };
          })}
        />
      </TableSection>
    </Stack>
  );
};
