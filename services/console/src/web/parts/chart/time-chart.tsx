/** A time-series chart with lines, a range band and a limit. The pointer and the arrow keys read out its values. */
import { Group, Text } from '@mantine/core';
import { useElementSize } from '@mantine/hooks';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { type DateStyle, readableDate } from '@perennial/messages/format/time';
import { useState } from 'react';
import { useMe } from '../../api/me.ts';
import { useLocale } from '../../i18n/hooks.ts';
import { linear, niceTicks, type Point, pathOf } from './scale.ts';

export type Line = { name: string; points: readonly Point[]; dashed?: boolean };

type Props = {
  /** What the chart shows, for screen readers. */
  label: string;
  /** Points are in order of time. */
  lines: readonly Line[];
  band?: { name: string; points: readonly { at: number; low: number; high: number }[] } | undefined;
  limit?: { name: string; value: number } | undefined;
  format: (value: number) => string;
  /** Whether the value axis includes zero. Default: true. */
  fromZero?: boolean;
  height?: number;
};

const colors = [
  'light-dark(#087f5b, #63e6be)',
  'light-dark(#1864ab, #74c0fc)',
  'light-dark(#862e9c, #e599f7)',
];
const [red, grid, dimmed] = ['error', 'default-border', 'dimmed'].map(
  (name) => `var(--mantine-color-${name})`,
);
const [left, right, top, bottom] = [68, 8, 10, 24];

const Key = ({
  name,
  color,
  dashed,
  wide,
}: {
  name: string;
  color?: string;
  dashed?: boolean;
  wide?: true;
}) => (
  <Text size="xs" c="dimmed" span>
    <svg width={22} height={9} aria-hidden="true">
      <path
        d="M0 5h16"
        style={{ stroke: color }}
        strokeWidth={wide ? 8 : 2}
        strokeOpacity={wide ? 0.25 : 1}
        strokeDasharray={dashed ? '4 2' : undefined}
      />
    </svg>
    {name}
  </Text>
);

/** `span`: the time between the first point and the last. */
const axisStyle = (span: number): DateStyle => {
  if (span > 300 * dayMs) return 'date';
  if (span >= 5 * dayMs) return 'day';
  if (span > dayMs || span === 0) return 'dayTime';
  return span < 600_000 ? 'seconds' : 'time';
};

export const TimeChart = ({ label, lines, band, limit, format, fromZero = true, height = 220 }: Props) => {
  const { ref, width } = useElementSize();
  const [locale, { timeZone }] = [useLocale(), useMe()];
  const [cursor, setCursor] = useState<number>();
  const range = band?.points ?? [];
  const edges = range.flatMap(({ at, low, high }) => [low, high].map((value) => ({ at, value })));
  const all = [...lines.flatMap(({ points }) => points), ...edges];
  const times = [...new Set(all.map(({ at }) => at))].sort((a, b) => a - b);
  const values = [...all.map(({ value }) => value), limit?.value ?? null, fromZero ? 0 : null]
    .filter((value) => value !== null)
    .sort((a, b) => a - b);
  const [from, to] = [times[0], times.at(-1)];
  if (from === undefined || to === undefined) return <div ref={ref} />;
  const ticks = niceTicks(values[0] ?? 0, values.at(-1) ?? 0);
  const x = linear([from, to], [left, Math.max(left, width - right)]);
  const y = linear([ticks[0] ?? 0, ticks.at(-1) ?? 1], [height - bottom, top]);
  const span = to - from;
  const timeText = (at: number, style: DateStyle): string => readableDate(at, style, locale, { timeZone });
  const steps = span === 0 ? 0 : width < 520 ? 2 : 4;
  const index = Math.min(cursor ?? times.length - 1, times.length - 1);
  const at = times[index] ?? to;
  const readout = [
    timeText(at, span < 14 * dayMs ? 'dateSeconds' : 'date'),
    ...lines.flatMap(({ name, points }) => {
      const value = points.find((point) => point.at === at)?.value ?? null;
      return value === null ? [] : [`${name} ${format(value)}`];
    }),
    ...range.filter((one) => one.at === at).map(({ low, high }) => `${format(low)} – ${format(high)}`),
  ].join(' · ');
  const outline = [
    ...range.map(({ at, high }) => ({ at, value: high })),
    ...range.toReversed().map(({ at, low }) => ({ at, value: low })),
  ];
  return (
    <div>
      <div
        ref={ref}
        role="slider"
        tabIndex={0}
        aria-label={label}
        aria-valuemin={0}
        aria-valuemax={times.length - 1}
        aria-valuenow={index}
        aria-valuetext={readout}
        style={{ height, position: 'relative' }}
        onKeyDown={(event) => {
          const next = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: Infinity }[event.key];
          if (next === undefined) return;
          event.preventDefault();
          setCursor(Math.max(0, next));
        }}
        onPointerMove={({ clientX, currentTarget }) => {
          const distances = times.map((time) =>
            Math.abs(x(time) - clientX + currentTarget.getBoundingClientRect().left),
          );
          setCursor(distances.reduce((best, one, i) => (one < (distances[best] ?? 0) ? i : best), 0));
        }}
        onPointerLeave={() => setCursor(undefined)}
        onBlur={() => setCursor(undefined)}
      >
        <svg
          width="100%"
          height={height}
          aria-hidden="true"
          fontSize={11}
          style={{ position: 'absolute', fill: dimmed }}
        >
          {ticks.map((tick) => (
            <g key={tick}>
              <path d={`M${left} ${y(tick)}H${width - right}`} style={{ stroke: grid }} strokeOpacity={0.6} />
              <text x={left - 8} y={y(tick) + 4} textAnchor="end">
                {format(tick)}
              </text>
            </g>
          ))}
          {Array.from({ length: steps + 1 }, (_, i) => from + (span * i) / (steps || 1)).map((time, i) => (
            <text
              key={time}
              x={x(time)}
              y={height - 6}
              textAnchor={i === 0 ? 'start' : i === steps ? 'end' : 'middle'}
            >
              {timeText(time, axisStyle(span))}
            </text>
          ))}
          <path d={pathOf(outline, x, y)} style={{ fill: colors[1] }} fillOpacity={0.15} />
          {limit ? (
            <path
              d={`M${left} ${y(limit.value)}H${width - right}`}
              style={{ stroke: red }}
              strokeDasharray="4 2"
            />
          ) : null}
          {lines.map(({ name, points, dashed }, i) => (
            <path
              key={name}
              d={pathOf(points, x, y)}
              fill="none"
              style={{ stroke: colors[i % colors.length] }}
              strokeWidth={points.length === 1 ? 6 : 1.75}
              strokeLinecap="round"
              strokeLinejoin="round"
              strokeDasharray={dashed ? '5 4' : undefined}
            />
          ))}
          {cursor === undefined ? null : (
            <path d={`M${x(at)} ${top}V${height - bottom}`} style={{ stroke: dimmed }} />
          )}
        </svg>
      </div>
      <Group gap="md" mt={4} style={{ rowGap: 0 }}>
        {lines.map(({ name, dashed }, i) => (
          <Key key={name} name={name} dashed={dashed} color={colors[i % colors.length]} />
        ))}
        {band ? <Key name={band.name} color={colors[1]} wide /> : null}
        {limit ? <Key name={`${limit.name} ${format(limit.value)}`} color={red} dashed /> : null}
        <Text size="xs" ml="auto" aria-hidden>
          {cursor === undefined ? null : readout}
        </Text>
      </Group>
    </div>
  );
};
