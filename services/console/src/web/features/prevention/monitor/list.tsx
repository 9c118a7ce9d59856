import { Group, Select, Stack, Text } from '@mantine/core';
import type { Monitor } from '@perennial/client/client';
import { monitorPages } from '@perennial/features/prevention/monitor/messages';
import { api } from '../../../api/client.ts';
import { useEntries, useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { CheckSetStatus } from '../check-set/index.ts';
import { MonitorDetail, MonitorState } from './detail.tsx';
import { EditMonitor } from './edit.tsx';
import { measureName } from './messages.ts';
import { TicketLink, worstFirst } from './parts.tsx';
import { useLive, useNavigate, useSearch } from './queries.ts';
import { Templates } from './templates.tsx';

/** As many as one site can have. */
const shown = 200;

const MonitorList = ({ tab }: { tab: 'monitors' | 'interfaces' }) => {
  const s = useMessages(monitorPages);
  const { site } = useSearch();
  const navigate = useNavigate();
  const nameOf = useNameOf();
  const sites = useEntries('sites');
  const [me, isInterface] = [useMe(), tab === 'interfaces'];
  const { data, error, refetch } = useLive(['list', site], (options) =>
    api.get('/v1/monitors', { ...options, query: { site } }),
  );
  const all = (data?.items ?? [])
    .filter(({ settings }) => (settings.interface !== undefined) === isInterface)
    .sort((a, b) => worstFirst.indexOf(a.state) - worstFirst.indexOf(b.state));
  const lastOf = ({ last, settings }: Monitor) => {
    if (!last || last.verdict === 'unknown') return '–';
    return last.value ?? (settings.probe.how === 'heartbeat' ? '–' : s('ms', { n: last.tookMs }));
  };
  return (
    <Stack>
      <Group justify="space-between">
        <Select
          size="xs"
          searchable
          aria-label={s('site')}
          value={site ?? ''}
          data={[
            { value: '', label: s('allSites') },
            ...sites.map(({ id, name }) => ({ value: id, label: name })),
          ]}
          onChange={(id) => void navigate({ search: { tab, site: id || undefined } })}
        />
        {me.can('monitor.write') ? <EditMonitor site={site} isInterface={isInterface} /> : null}
      </Group>
      {site === undefined ? null : <CheckSetStatus site={site} />}
      <DataTable
        query={{ data: data && { items: all.slice(0, shown) }, error, refetch }}
        keyOf={({ site, id }) => `${site}/${id}`}
        none={s(isInterface ? 'noInterfaces' : 'none')}
        how={s(isInterface ? 'noInterfacesHow' : 'noneHow')}
        columns={[
          [s('status'), (monitor) => <MonitorState monitor={monitor} />],
          [
            s('monitor'),
            ({ site, id, settings }) => (
              <TextLink to="/prevention" search={{ tab, site, id }} size="sm">
                {settings.name}
              </TextLink>
            ),
          ],
          [s('site'), ({ site }) => nameOf('sites', site)],
          [
            s(isInterface ? 'measured' : 'type'),
            ({ settings }) =>
              settings.interface
                ? measureName(s, settings.interface.measure)
                : s('kind', { kind: settings.probe.how }),
          ],
          [s('last'), lastOf],
          [s('ticket'), ({ ticket }) => <TicketLink no={ticket} />],
        ]}
      />
      {all.length > shown ? (
        <Text size="xs" c="dimmed">
          {s('firstMonitors', { n: shown, total: all.length })}
        </Text>
      ) : null}
      {isInterface ? null : <Templates ofSite={site === undefined ? [] : all} />}
    </Stack>
  );
};

const ListOrDetail = ({ tab }: { tab: 'monitors' | 'interfaces' }) => {
  const { site, id } = useSearch();
  return site !== undefined && id !== undefined ? (
    <MonitorDetail site={site} id={id} />
  ) : (
    <MonitorList tab={tab} />
  );
};

export const MonitorsTab = () => <ListOrDetail tab="monitors" />;
export const InterfacesTab = () => <ListOrDetail tab="interfaces" />;
