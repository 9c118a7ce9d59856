/** The status page. Customers see their own sites. */

import { Box, Group, SimpleGrid, Text } from '@mantine/core';
import type { SiteStatus } from '@perennial/client/client';
import { monitorPages } from '@perennial/features/prevention/monitor/messages';
import { IconActivity } from '@tabler/icons-react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { Section } from '../../../parts/section.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import {
  Ends,
  fillOf,
  type State,
  StateBadge,
  TicketLink,
  useAvailabilityText,
  worstFirst,
} from './parts.tsx';
import { Maintenance, PlanMaintenance } from './plan-maintenance.tsx';
import { useLive } from './queries.ts';

/** A day shows its worst state, and is unknown if more of it is unknown than up. */
const stateOfDay = ({
  downMs,
  degradedMs,
  upMs,
  unknownMs,
  maintenanceMs,
}: SiteStatus['days'][number]): State => {
  if (downMs > 0) return 'down';
  if (degradedMs > 0) return 'degraded';
  if (upMs > unknownMs) return 'up';
  return maintenanceMs > unknownMs ? 'maintenance' : 'unknown';
};

export const useStatus = (site?: string) =>
  useLive(['status', site], (options) => api.get('/v1/status', { ...options, query: { site } }));

export const Incidents = ({ incidents }: Pick<SiteStatus, 'incidents'>) => {
  const s = useMessages(monitorPages);
  const instant = useInstant();
  return incidents.map(({ ticket, from }) => (
    <Text key={ticket} size="sm">
      {s('incidentSince', { at: instant(from) })} <TicketLink no={ticket} />
    </Text>
  ));
};

export const SiteCard = ({ status }: { status: SiteStatus }) => {
  const s = useMessages(monitorPages);
  const instant = useInstant();
  const textOf = useAvailabilityText();
  const { can } = useMe();
  const { site, name, state, days, monitors, outages } = status;
  return (
    <Section title={name} isName actions={<StateBadge state={state} />}>
      <Incidents incidents={status.incidents} />
      {outages.map(({ from, monitors, ticket }) => (
        <Text key={`${from} ${monitors}`} size="sm">
          {s('outageSince', { at: instant(from), monitors: monitors.join(', ') })} <TicketLink no={ticket} />
        </Text>
      ))}
      <div>
        <Group gap={2} grow wrap="nowrap" role="img" aria-label={s('timeline')}>
          {days.map((day) => (
            <Box
              key={day.from}
              h={28}
              bdrs={2}
              bg={fillOf(stateOfDay(day))}
              title={`${instant(day.from)} · ${textOf(day)}`}
            />
          ))}
        </Group>
        <Ends from={s('daysAgo')} to={s('today')} />
      </div>
      <TextLink to="/prevention" search={{ tab: 'availability', site }} size="sm" underline="always">
        {s('last30', { percent: textOf(status) })}
      </TextLink>
      <Group gap={6}>
        {monitors.map(({ id, name, state }) => (
          <StateBadge
            key={id}
            state={state}
            label={state === 'up' ? name : `${name} · ${s('state', { state })}`}
          />
        ))}
      </Group>
      <Maintenance {...status} />
      {can('monitor.write') ? (
        <Group>
          <PlanMaintenance site={site} size="compact-xs" />
        </Group>
      ) : null}
    </Section>
  );
};

export const StatusTab = () => {
  const s = useMessages(monitorPages);
  const { data, error, refetch } = useStatus();
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.items.length === 0)
    return (
      <Empty title={s('noSites')} icon={IconActivity}>
        {s('noSitesHow')}
      </Empty>
    );
  return (
    <SimpleGrid cols={{ base: 1, md: 2 }}>
      {data.items
        .toSorted((a, b) => worstFirst.indexOf(a.state) - worstFirst.indexOf(b.state))
        .map((status) => (
          <SiteCard key={status.site} status={status} />
        ))}
    </SimpleGrid>
  );
};
