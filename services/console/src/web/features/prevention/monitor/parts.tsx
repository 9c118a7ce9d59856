import { Badge, Group, NativeSelect, Text } from '@mantine/core';
import type { StateInterval } from '@perennial/client/client';
import { availabilityText } from '@perennial/compose/coverage';
import { monitorPages } from '@perennial/features/prevention/monitor/messages';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { useNavigate } from './queries.ts';

export type State = StateInterval['state'];

const colors: Record<State, string> = {
  up: 'green',
  degraded: 'yellow',
  down: 'red',
  maintenance: 'blue',
  unknown: 'gray',
};

export const fillOf = (state: State): string =>
  state === 'unknown' ? 'var(--mantine-color-default-border)' : `var(--mantine-color-${colors[state]}-6)`;

export const worstFirst: readonly State[] = ['down', 'degraded', 'unknown', 'maintenance', 'up'];

/** A monitor's name can be wider than its column. */
const wrapping = { h: 'auto', styles: { label: { whiteSpace: 'normal' } } } as const;

export const StateBadge = ({ state, label }: { state: State; label?: string | undefined }) => {
  const s = useMessages(monitorPages);
  return (
    <Badge
      variant="dot"
      color={colors[state]}
      tt="none"
      fw={500}
      {...(label ? wrapping : { miw: 'max-content' })}
    >
      {label ?? s('state', { state })}
    </Badge>
  );
};

export const useAvailabilityText = (): ((figure: Parameters<typeof availabilityText>[0]) => string) => {
  const locale = useLocale();
  return (figure) => availabilityText(figure, locale);
};

export const AvailabilityText = ({ of }: { of: Parameters<typeof availabilityText>[0] }) =>
  useAvailabilityText()(of);

export const TicketLink = ({ no }: { no: string | undefined }) =>
  no === undefined ? null : (
    <TextLink to="/tickets/$no" params={{ no }} size="sm" underline="always" style={{ whiteSpace: 'nowrap' }}>
      {no}
    </TextLink>
  );

/** From the first interval to the last. An outage is drawn on top and stays visible, however short. */
export const Timeline = ({ intervals }: { intervals: readonly StateInterval[] }) => {
  const s = useMessages(monitorPages);
  const instant = useInstant();
  const duration = useDuration();
  const [first, last] = [intervals[0], intervals.at(-1)];
  if (!first || !last) return null;
  const [start, length] = [Date.parse(first.from), Date.parse(last.to) - Date.parse(first.from)];
  const bars = intervals.toSorted((a, b) => worstFirst.indexOf(b.state) - worstFirst.indexOf(a.state));
  return (
    <div>
      <svg
        role="img"
        aria-label={s('timeline')}
        viewBox="0 0 1000 1"
        preserveAspectRatio="none"
        width="100%"
        height={28}
        style={{ borderRadius: 4, display: 'block' }}
      >
        {bars.map(({ from, to, state }) => {
          const ms = Date.parse(to) - Date.parse(from);
          const width = Math.max(2, (1_000 * ms) / length);
          return (
            <rect
              key={from}
              x={Math.min((1_000 * (Date.parse(from) - start)) / length, 1_000 - width)}
              width={width}
              height={1}
              fill={fillOf(state)}
            >
              <title>{[s('state', { state }), instant(from), duration(ms)].join(' · ')}</title>
            </rect>
          );
        })}
      </svg>
      <Ends from={instant(first.from)} to={instant(last.to)} />
    </div>
  );
};

export const Ends = ({ from, to }: { from: string; to: string }) => (
  <Group justify="space-between" mt={4}>
    {Object.entries({ from, to }).map(([end, text]) => (
      <Text key={end} size="xs" c="dimmed">
        {text}
      </Text>
    ))}
  </Group>
);

/** The last twelve months, with their quarters and years. */
const calendarPeriods = (): string[] => {
  const now = new Date();
  const months = Array.from({ length: 12 }, (_, i) => new Date(now.getFullYear(), now.getMonth() - i));
  return [
    ...months.map((at) => `${at.getFullYear()}-${String(at.getMonth() + 1).padStart(2, '0')}`),
    ...months.map((at) => `${at.getFullYear()}-Q${Math.floor(at.getMonth() / 3) + 1}`),
    ...months.map((at) => `${at.getFullYear()}`),
  ];
};

export const PeriodSelect = ({ period }: { period: string }) => {
  const s = useMessages(monitorPages);
  const navigate = useNavigate();
  const recent = [1, 24, 168, 720].map((n) => ({
    value: `${n}h`,
    label: n > 24 ? s('days', { n: n / 24 }) : s('hours', { n }),
  }));
  const named = [...new Set([...calendarPeriods(), period])].filter(
    (name) => !recent.some(({ value }) => value === name),
  );
  return (
    <NativeSelect
      size="xs"
      aria-label={s('period')}
      value={period}
      data={[...recent, ...named]}
      onChange={({ currentTarget: { value } }) =>
        void navigate({ search: (old) => ({ ...old, period: value }) })
      }
    />
  );
};
