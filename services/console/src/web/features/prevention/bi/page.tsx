import { Button, Divider, Group, Select, Stack, Tabs } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import { biMessages, biPages } from '@perennial/features/prevention/bi/messages';
import { isTemplate, templateIds } from '@perennial/features/prevention/bi/rules/templates';
import { IconLayoutDashboard, IconPlus } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { Catalogue } from './catalogue.tsx';
import { DashboardView } from './dashboard.tsx';
import { Mappings } from './mappings.tsx';
import { icon } from './messages.ts';
import { dashboardsQuery, sitesQuery } from './queries.ts';
import { Reports } from './reports.tsx';

const { useSearch, useNavigate } = getRouteApi('/dashboards');

const savedShown = 4;

const Dashboards = () => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const [{ id: asked, site }, navigate] = [useSearch(), useNavigate()];
  const [sites, all] = [useQuery(sitesQuery), useQuery(dashboardsQuery)];
  const error = sites.error ?? all.error;
  if (!sites.data || !all.data) return error ? <Failed error={error} /> : <Loading />;
  const { items: allSites, needsNaming } = sites.data;
  if (needsNaming && all.data.length === 0)
    return (
      <Empty title={s('notNamed')} icon={IconLayoutDashboard}>
        {s('notNamed.about')}
      </Empty>
    );
  const id = asked ?? (needsNaming ? all.data[0]?.no : undefined) ?? 'management';
  const saved = all.data.find(({ no }) => no === id);
  const open = (next: string): void => void navigate({ search: { id: next, site: saved?.site ?? site } });
  const pill = (to: string, label: string, isOwn?: boolean) => (
    <Button
      key={to}
      size="compact-sm"
      radius="xl"
      px="sm"
      fz="sm"
      {...(to === id
        ? { 'variant': 'light', 'color': 'pine', 'aria-current': true }
        : { variant: 'subtle', color: 'gray' })}
      translate={isOwn ? 'no' : undefined}
      onClick={() => open(to)}
    >
      {label}
    </Button>
  );
  const siteName = (of: string): string => allSites.find((one) => one.id === of)?.name ?? of;
  const switcher = (
    <Group gap={4}>
      {needsNaming ? null : templateIds.map((one) => pill(one, r(`template.${one}`)))}
      {needsNaming ? null : <Divider orientation="vertical" mx={4} />}
      {all.data.length > savedShown ? (
        <Select
          size={'xs'}
          w={260}
          searchable={true}
          limit={100}
          value={saved?.no ?? null}
          aria-label={s('saved')}
          placeholder={s('saved')}
          data={all.data.map(({ no, name, site }) => ({ value: no, label: `${name} · ${siteName(site)}` }))}
          onChange={(no) => no && open(no)}
        />
      ) : (
        all.data.map(({ no, name }) => pill(no, name, true))
      )}
      {needsNaming ? null : (
        <Button
          size="compact-sm"
          radius="xl"
          px="sm"
          fz="sm"
          variant="subtle"
          color="gray"
          leftSection={<IconPlus {...icon} />}
          onClick={() => open('new')}
        >
          {s('new')}
        </Button>
      )}
    </Group>
  );
  const unsaved = isTemplate(id)
    ? { name: r(`template.${id}`), charts: [] }
    : id === 'new' && { name: s('new'), charts: [] };
  const shown = saved ?? (!needsNaming && unsaved);
  if (!shown)
    return (
      <Stack>
        {switcher}
        <Failed error={new ApiError(404, undefined)} />
      </Stack>
    );
  return (
    <DashboardView
      key={id}
      name={shown.name}
      charts={shown.charts}
      template={isTemplate(id) ? id : undefined}
      saved={saved}
      sites={allSites}
      isReadOnly={needsNaming}
      switcher={switcher}
    />
  );
};

const tabs = { dashboards: Dashboards, reports: Reports, metrics: Catalogue, mappings: Mappings };
const tabNames = ['dashboards', 'reports', 'metrics', 'mappings'] as const;

export const DashboardsPage = () => {
  const s = useMessages(biPages);
  const { can } = useMe();
  const [search, navigate] = [useSearch(), useNavigate()];
  const open = tabNames.filter((name) => name !== 'mappings' || can('metric-mapping.read'));
  const shown = open.find((name) => name === search.tab) ?? 'dashboards';
  const Content = tabs[shown];
  return (
    <Tabs value={shown} keepMounted={false} onChange={(tab) => void navigate({ search: tab ? { tab } : {} })}>
      <Tabs.List mb="sm">
        {open.map((name) => (
          <Tabs.Tab key={name} value={name}>
            {s(`tab.${name}`)}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      <Tabs.Panel value={shown}>
        <Content />
      </Tabs.Panel>
    </Tabs>
  );
};
