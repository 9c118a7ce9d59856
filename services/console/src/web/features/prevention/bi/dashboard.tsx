/** One dashboard or template. The site, the period and the filters are in the URL. */

import { ActionIcon, Alert, Badge, Button, Stack, Text } from '@mantine/core';
import type { Dashboard, MetricSite } from '@perennial/client/client';
import { biMessages, biPages } from '@perennial/features/prevention/bi/messages';
import { biLimits, type Chart, defaultPeriod, type View } from '@perennial/features/prevention/bi/rules';
import { chartsOf, type TemplateId } from '@perennial/features/prevention/bi/rules/templates';
import {
  IconLayoutDashboard,
  IconPencil,
  IconPlugConnected,
  IconPlus,
  IconRefresh,
} from '@tabler/icons-react';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { type ReactNode, useState } from 'react';
import { api, fetchEtag } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { Refusal } from '../../../parts/form/form.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Empty, Failed } from '../../../parts/state.tsx';
import { CheckSetStatus } from '../check-set/index.ts';
import { Archive, Export, SaveAs, Schedule, Share } from './actions.tsx';
import { ChartForm, newChart } from './chart-form.tsx';
import { Drill, type Picked } from './drill.tsx';
import { FilterBar } from './filter-bar.tsx';
import { ChartGrid, type Tile, tilesOf } from './grid.tsx';
import { icon } from './messages.ts';
import { dashboardsQuery, filtersIn, searchOf, useFigures } from './queries.ts';

const { useSearch, useNavigate } = getRouteApi('/dashboards');

const NotSetUp = ({ site }: { site: MetricSite }) => {
  const s = useMessages(biPages);
  const { can } = useMe();
  const action = (
    <ButtonLink to="/dashboards" search={{ tab: 'mappings' }} size="xs">
      {s('tab.mappings')}
    </ButtonLink>
  );
  const isStaff = can('metric-mapping.read');
  return (
    <Empty
      title={s('notSetUp', { site: site.name })}
      icon={IconPlugConnected}
      action={isStaff && site.connected ? action : undefined}
    >
      {s(isStaff ? (site.connected ? 'notSetUp.mapping' : 'notSetUp.connection') : 'notSetUp.customer')}
    </Empty>
  );
};

const isSetUp = ({ connected, mapping }: MetricSite): boolean => connected && mapping !== undefined;

/** `saved` is absent for a template. `switcher` chooses another dashboard. */
type Props = {
  name: string;
  charts: Chart[];
  /** Replaces `charts` by those of the template that the site can show. */
  template?: TemplateId | undefined;
  saved?: Dashboard | undefined;
  sites: MetricSite[];
  switcher: ReactNode;
  isReadOnly: boolean;
};

export const DashboardView = ({ name, template, saved, sites, switcher, isReadOnly, ...given }: Props) => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const instant = useInstant();
  const client = useQueryClient();
  const [search, navigate] = [useSearch(), useNavigate()];
  // `rev` is that of the dashboard when the editing began.
  const [draft, setDraft] = useState<{ tiles: Tile[]; rev: number | undefined } | undefined>(
    given.charts.length === 0 && !saved && !template ? { tiles: [], rev: undefined } : undefined,
  );
  const [opened, setOpened] = useState<Tile>();
  const [pick, setPick] = useState<Picked>();
  const choices = saved ? sites.filter(({ id }) => id === saved.site) : sites;
  const site = choices.find(({ id }) => id === search.site) ?? choices.find(isSetUp) ?? choices[0];
  const view: View = {
    site: site?.id ?? '',
    period: search.period ?? saved?.period ?? defaultPeriod,
    filters: search.filters === undefined ? (saved?.filters ?? {}) : filtersIn(search.filters),
  };
  const setView = ({ filters, ...rest }: Partial<View>): void =>
    void navigate({
      search: { ...search, ...rest, ...(filters && { filters: searchOf(filters) }) },
      replace: true,
      resetScroll: false,
    });
  const tiles = draft?.tiles ?? tilesOf(template ? chartsOf(template, site?.metrics ?? []) : given.charts);
  const setTiles = (next: Tile[]): void => setDraft({ tiles: next, rev: draft?.rev ?? saved?.rev });
  const charts = tiles.map(({ chart }) => chart);
  const isReady = site !== undefined && isSetUp(site);
  const { query, figureOf } = useFigures(view, charts, isReady);
  const own = saved?.mayEdit ? saved : undefined;
  const save = useMutation({
    mutationFn: async (no: string) => {
      await api.post('/v1/dashboards/{no}', {
        params: { no },
        ifMatch: await fetchEtag(`dashboard/${no}`),
        body: { rev: draft?.rev ?? saved?.rev, period: view.period, filters: view.filters, charts },
      });
      await client.invalidateQueries({ queryKey: dashboardsQuery.queryKey });
      setDraft(undefined);
    },
  });
  const shown = { ...view, name, charts };
  const add = (
    <Button
      size="xs"
      variant="default"
      leftSection={<IconPlus {...icon} />}
      disabled={tiles.length >= biLimits.charts}
      onClick={() => setOpened({ key: crypto.randomUUID(), chart: newChart })}
    >
      {s('addChart')}
    </Button>
  );
  const actions = draft ? (
    <>
      {add}
      {own ? <Archive dashboard={own} /> : null}
      <Button size="xs" variant="default" onClick={() => setDraft(undefined)}>
        {s('cancel')}
      </Button>
      <SaveAs shown={shown} isPrimary={!own} />
      {own ? (
        <Button size="xs" loading={save.isPending} onClick={() => save.mutate(own.no)}>
          {s('save')}
        </Button>
      ) : null}
    </>
  ) : (
    <>
      <Export shown={shown} />
      {own ? <Schedule dashboard={own} /> : null}
      {isReadOnly ? null : (
        <>
          {own ? <Share dashboard={own} /> : <SaveAs shown={shown} />}
          <Button size="xs" leftSection={<IconPencil {...icon} />} onClick={() => setTiles(tiles)}>
            {s(own ? 'edit' : 'customize')}
          </Button>
        </>
      )}
    </>
  );
  const figures = query.data?.figures ?? [];
  return (
    <Stack gap="sm">
      {switcher}
      <PageTitle title={name} {...(saved && { own: true })} actions={isReady || own ? actions : undefined}>
        <Badge variant="light" color="gray">
          {saved ? r(`sharing.${saved.sharing}`) : s('template')}
        </Badge>
        {query.data ? (
          <Text size="xs" c="dimmed">
            {query.data.from} – {query.data.to}
          </Text>
        ) : null}
        {saved?.delivery ? (
          <Text size="xs" c="dimmed">
            {s('nextDelivery', { at: instant(saved.delivery.nextAt) })}
          </Text>
        ) : null}
      </PageTitle>
      {save.error && draft ? <Refusal error={save.error} /> : null}
      {site ? (
        <FilterBar
          view={view}
          onChange={setView}
          sites={choices}
          charts={isReady ? charts : []}
          days={query.data}
        >
          {isReady ? (
            <ActionIcon
              variant="subtle"
              color="gray"
              loading={query.isFetching}
              aria-label={s('refresh')}
              title={query.data && `${r('takenAt')} ${instant(query.data.at)}`}
              onClick={() => void query.refetch()}
            >
              <IconRefresh {...icon} />
            </ActionIcon>
          ) : null}
        </FilterBar>
      ) : (
        <Empty title={s('noSites')} icon={IconPlugConnected}>
          {s('noSites.about')}
        </Empty>
      )}
      {site && !isReady ? <NotSetUp site={site} /> : null}
      {figures.some(({ state }) => state === 'unsigned') ? <CheckSetStatus site={view.site} /> : null}
      {draft && tiles.length > 0 ? (
        <Alert py={6} role="note">
          {s('editing')}
        </Alert>
      ) : null}
      {isReady && query.error ? <Failed error={query.error} retry={() => void query.refetch()} /> : null}
      {isReady && tiles.length === 0 ? (
        <Empty title={s('noCharts')} icon={IconLayoutDashboard} action={isReadOnly ? undefined : add}>
          {s('noCharts.about')}
        </Empty>
      ) : null}
      {isReady && !query.error && tiles.length > 0 ? (
        <ChartGrid
          tiles={tiles}
          figureOf={figureOf}
          isBusy={query.isFetching}
          onPick={setPick}
          edit={draft && { onChange: setTiles, onOpen: setOpened }}
        />
      ) : null}
      <Dialog
        opened={opened !== undefined}
        onClose={() => setOpened(undefined)}
        title={s('chart')}
        size={940}
      >
        {opened ? (
          <ChartForm
            view={view}
            initial={opened.chart}
            onDone={(chart) => {
              const tile = { ...opened, chart };
              setTiles(
                tiles.includes(opened) ? tiles.map((one) => (one === opened ? tile : one)) : [...tiles, tile],
              );
              setOpened(undefined);
            }}
          />
        ) : null}
      </Dialog>
      {query.data ? (
        <Drill
          pick={pick}
          of={query.data}
          onClose={() => setPick(undefined)}
          onFilter={(filters) => {
            setView({ filters: { ...view.filters, ...filters } });
            setPick(undefined);
          }}
        />
      ) : null}
    </Stack>
  );
};
