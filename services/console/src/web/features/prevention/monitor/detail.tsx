import { Alert, Code, Group, Stack, Text, Title } from '@mantine/core';
import type { Monitor, MonitorHistory } from '@perennial/client/client';
import { sourceOf } from '@perennial/domain/prevention/probe/rules';
import { monitorPages } from '@perennial/features/prevention/monitor/messages';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { TimeChart } from '../../../parts/chart/time-chart.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { CheckSetStatus } from '../check-set/index.ts';
import { EditMonitor, RemoveButton, SavedNotes } from './edit.tsx';
import { measureName } from './messages.ts';
import { PeriodSelect, StateBadge, TicketLink, Timeline, useAvailabilityText } from './parts.tsx';
import { PlanMaintenance } from './plan-maintenance.tsx';
import { monitoringKey, rangeQuery, useLive, useNavigate, useSearch } from './queries.ts';

export const MonitorState = ({ monitor: { state, flapping, settings } }: { monitor: Monitor }) => {
  const s = useMessages(monitorPages);
  const label = flapping && state === 'degraded' ? s('flapping') : undefined;
  return <StateBadge state={state} label={settings.enabled ? label : s('disabled')} />;
};

const Charts = ({
  history: { points, intervals },
  monitor: { settings },
}: {
  history: MonitorHistory;
  monitor: Monitor;
}) => {
  const s = useMessages(monitorPages);
  // A null breaks the line, so that none is drawn across silence.
  const gaps = intervals
    .filter(({ state }) => state === 'unknown')
    .slice(1)
    .map(({ from }) => ({ at: Date.parse(from), value: null }));
  const line = (name: string, field: 'meanMs' | 'maxMs' | 'value') => ({
    name,
    points: [
      ...points.map((point) => ({ at: Date.parse(point.at), value: point[field] ?? null })),
      ...gaps,
    ].sort((a, b) => a.at - b.at),
  });
  const limitOf = (value: number | undefined) =>
    value === undefined ? {} : { limit: { name: s('downLimit'), value } };
  const valueName = settings.interface ? measureName(s, settings.interface.measure) : s('value');
  const hasTimes = settings.probe.how !== 'heartbeat' && points.some(({ meanMs }) => meanMs !== undefined);
  return (
    <>
      {points.some(({ value }) => value !== undefined) ? (
        <Section title={valueName}>
          <TimeChart
            label={valueName}
            lines={[line(valueName, 'value')]}
            {...limitOf(settings.down?.above ?? settings.down?.below)}
            format={(n) => String(Number(n.toFixed(2)))}
          />
        </Section>
      ) : null}
      {hasTimes ? (
        <Section title={s('responseTime')}>
          <TimeChart
            label={s('responseTime')}
            lines={[
              line(s('mean'), 'meanMs'),
              ...(points.some(({ results }) => results > 1)
                ? [{ ...line(s('slowest'), 'maxMs'), dashed: true }]
                : []),
            ]}
            {...limitOf(settings.down?.slowerThanMs)}
            format={(n) => s('ms', { n: Math.round(n) })}
            fromZero
          />
        </Section>
      ) : null}
    </>
  );
};

const Settings = ({ monitor: { settings, template, id } }: { monitor: Monitor }) => {
  const s = useMessages(monitorPages);
  const { probe, level, interface: watched } = settings;
  const source = probe.how !== 'heartbeat' && sourceOf(probe);
  const thresholds = (['degraded', 'down'] as const).flatMap((state) => {
    const { above, below, slowerThanMs } = settings[state] ?? {};
    return [
      [s('above', { state }), above],
      [s('below', { state }), below],
      [s('slower', { state }), slowerThanMs],
    ] as const;
  });
  return (
    <Section title={s('settings')}>
      <Facts
        rows={[
          [s('id'), id],
          [
            s('kind', { kind: probe.how }),
            source && <Code style={{ whiteSpace: 'pre-wrap' }}>{source}</Code>,
          ],
          [s('interface'), watched?.id],
          [s('calendar'), watched?.calendar],
          [s('every'), (settings.everyMs ?? 0) / 1_000],
          ...thresholds,
          [s('failAfter'), settings.failAfter],
          [s('recoverAfter'), settings.recoverAfter],
          [s('dependsOn'), settings.dependsOn?.join(', ')],
          [s('counts'), s(settings.availability ? 'yes' : 'no')],
          [s('level'), level === 'none' ? s('levelNone') : level],
          [s('template'), template],
        ]}
      />
    </Section>
  );
};

export const MonitorDetail = ({ site, id }: { site: string; id: string }) => {
  const s = useMessages(monitorPages);
  const nameOf = useNameOf();
  const { tab, period = '24h' } = useSearch();
  const navigate = useNavigate();
  const [me, params] = [useMe(), { id: site, monitor: id }];
  const found = useLive([site, id], (options) =>
    api.get('/v1/sites/{id}/monitors/{monitor}', { ...options, params }),
  );
  const textOf = useAvailabilityText();
  const history = useLive([site, id, period], (options) =>
    api.get('/v1/sites/{id}/monitors/{monitor}/history', { ...options, params, query: rangeQuery(period) }),
  );
  if (found.error) return <Failed error={found.error} retry={() => void found.refetch()} />;
  if (!found.data) return <Loading />;
  const monitor = found.data;
  const { settings, last, ticket, ticketRefused } = monitor;
  const remove = (headers: Record<string, string>) =>
    api
      .delete('/v1/sites/{id}/monitors/{monitor}', { params, headers })
      .then(() => navigate({ search: { tab, site } }));
  return (
    <Stack>
      <TextLink to="/prevention" search={{ tab, site }} size="sm" w="fit-content">
        {nameOf('sites', site)} · {s('back')}
      </TextLink>
      <Group justify="space-between">
        <Group gap="sm">
          <Title order={2} size="h4" translate="no" style={{ overflowWrap: 'anywhere' }}>
            {settings.name}
          </Title>
          <MonitorState monitor={monitor} />
          <TicketLink no={ticket} />
        </Group>
        {me.can('monitor.write') ? (
          <Group gap="xs">
            <EditMonitor monitor={monitor} isInterface={settings.interface !== undefined} />
            {settings.probe.how === 'heartbeat' ? (
              <DialogButton
                label={s('newUrl')}
                intro={<Text size="sm">{s('newUrlIntro')}</Text>}
                form={{ fields: [], bodyOf: () => ({}) }}
                send={() => api.post('/v1/sites/{id}/monitors/{monitor}/token', { params })}
                answer={(saved) => <SavedNotes saved={[saved]} />}
                changes={monitoringKey}
              />
            ) : null}
            <PlanMaintenance site={monitor.site} />
            <RemoveButton intro={s('removeIntro')} remove={remove} />
          </Group>
        ) : null}
      </Group>
      <CheckSetStatus site={site} />
      {ticketRefused ? <Alert color="red">{s('noTicket', { cause: ticketRefused })}</Alert> : null}
      {last ? (
        <Text size="sm" c="dimmed" style={{ overflowWrap: 'anywhere' }}>
          <Instant at={last.at} /> · {last.evidence}
        </Text>
      ) : null}
      <Section
        title={`${s('availability')} ${history.data ? textOf(history.data) : ''}`}
        actions={<PeriodSelect period={period} />}
      >
        {history.error ? (
          <Failed error={history.error} />
        ) : (
          <Timeline intervals={history.data?.intervals ?? []} />
        )}
        {history.data?.points.length === 0 ? (
          <Text size="sm" c="dimmed">
            {s('noResults')}
          </Text>
        ) : null}
      </Section>
      {history.data ? <Charts history={history.data} monitor={monitor} /> : null}
      <Settings monitor={monitor} />
    </Stack>
  );
};
