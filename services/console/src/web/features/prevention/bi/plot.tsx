/** A line or columns. Each group is a button, and the arrow keys move between them. */
import { UnstyledButton } from '@mantine/core';
import { useElementSize } from '@mantine/hooks';
import type { MetricFigure } from '@perennial/client/client';
import { biMessages, sumText, valueText } from '@perennial/features/prevention/bi/messages';
import { meetsTarget, metricOf } from '@perennial/features/prevention/bi/rules';
import { type KeyboardEvent, useId, useState } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { linear, niceTicks, pathOf } from '../../../parts/chart/scale.ts';
import classes from './bi.module.css';
import { useMonth } from './messages.ts';

export type ChartProps = { figure: MetricFigure; onPick: (label: string) => void };

export const fillOf = ({ metric, target }: MetricFigure, value: number | null): string =>
  meetsTarget(metric, value, target) === false ? 'var(--series-off)' : 'var(--series)';

export const useLabel = ({ by }: Pick<MetricFigure, 'by'>): ((label: string, short?: boolean) => string) => {
  const r = useMessages(biMessages);
  const month = useMonth();
  return (label, short) => (by === 'month' ? month(label, short) : label || r('noLabel'));
};

export const maxColumns = 24;

const focusNeighbour = (event: KeyboardEvent<HTMLElement>): void => {
  const { previousElementSibling: ArrowLeft, nextElementSibling: ArrowRight } = event.currentTarget;
  const next = { ArrowLeft, ArrowRight }[event.key];
  if (!(next instanceof HTMLButtonElement)) return;
  event.preventDefault();
  next.focus();
};

/** `spark` is a small line without axes. */
export const Plot = ({ figure, kind, onPick }: ChartProps & { kind: 'line' | 'column' | 'spark' }) => {
  const r = useMessages(biMessages);
  const labelOf = useLabel(figure);
  const gradient = useId();
  const { ref, width } = useElementSize();
  const [active, setActive] = useState<number>();
  const { metric, target, by } = figure;
  const groups = by === 'month' ? figure.groups : figure.groups.slice(0, maxColumns);
  const { unit } = metricOf(metric);
  const isSpark = kind === 'spark';
  const [height, left, top, bottom] = isSpark ? [44, 0, 5, 3] : [216, 46, 14, 22];
  const values = [
    ...groups.map(({ value }) => value),
    isSpark ? null : (target ?? null),
    kind === 'column' ? 0 : null,
  ].filter((value) => value !== null);
  const [min, max] = [Math.min(...values), Math.max(...values)];
  const ticks = isSpark ? [min, max] : niceTicks(min === max && min > 0 ? min * 0.9 : min, max);
  const y = linear([ticks[0] ?? 0, ticks.at(-1) ?? 1], [height - bottom, top]);
  const step = Math.max(0, width - left) / groups.length;
  const x = (i: number): number => left + step * (i + 0.5);
  const base = height - bottom;
  const line = pathOf(
    groups.map(({ value }, at) => ({ at, value })),
    x,
    y,
  );
  const area = line
    .split('M')
    .filter(Boolean)
    .map((part) => `M${part}V${base}H${Number.parseFloat(part)}Z`)
    .join('');
  const every = Math.ceil(groups.length / Math.max(1, Math.floor((width - left) / 36)));
  const bar = Math.min(34, step * 0.64);
  const tip = groups[active ?? -1];
  const isRight = (active ?? 0) >= groups.length / 2;
  const tipInset = (isRight ? width - x(active ?? 0) : x(active ?? 0)) + 12;
  return (
    <div ref={ref} className={classes.plot} style={{ height }}>
      <svg width="100%" height={height} aria-hidden="true">
        <linearGradient id={gradient} x2={0} y2={1}>
          <stop style={{ stopColor: 'var(--series)' }} stopOpacity={0.22} />
          <stop offset={1} style={{ stopColor: 'var(--series)' }} stopOpacity={0} />
        </linearGradient>
        {(isSpark ? [] : ticks).map((tick) => (
          <g key={tick}>
            <path d={`M${left} ${y(tick)}H${width}`} style={{ stroke: 'var(--hairline)' }} />
            <text x={left - 8} y={y(tick) + 4} textAnchor="end">
              {unit === 'percent' ? r('unit.percent', { value: `${tick}` }) : tick}
            </text>
          </g>
        ))}
        {kind === 'column' ? null : (
          <>
            <path d={area} fill={`url(#${gradient})`} />
            <path
              d={line}
              fill="none"
              style={{ stroke: 'var(--series)' }}
              strokeWidth={isSpark ? 1.75 : 2.25}
              strokeLinecap="round"
              strokeLinejoin="round"
            />
          </>
        )}
        {groups.map(({ label, value }, i) => (
          <g key={label}>
            {value === null ? null : kind === 'column' ? (
              <rect
                x={x(i) - bar / 2}
                y={Math.min(y(value), y(0) - 1)}
                width={bar}
                height={Math.max(1, Math.abs(y(0) - y(value)))}
                rx={3}
                style={{ fill: fillOf(figure, value) }}
              />
            ) : (
              <circle
                cx={x(i)}
                cy={y(value)}
                r={i === active ? 5 : isSpark && i < groups.length - 1 ? 0 : 3}
                style={{ fill: fillOf(figure, value) }}
              />
            )}
            {isSpark || i % every > 0 ? null : (
              <text x={x(i)} y={height - 4} textAnchor="middle">
                {labelOf(label, groups.length <= 12).slice(
                  0,
                  by === 'month' ? 20 : Math.max(2, Math.floor((step * every) / 11)),
                )}
              </text>
            )}
          </g>
        ))}
        {isSpark || target === undefined ? null : (
          <path
            d={`M${left} ${y(target)}H${width}`}
            style={{ stroke: 'var(--mantine-color-dimmed)' }}
            strokeDasharray="4 4"
          />
        )}
      </svg>
      {groups.map(({ label, value }, i) => (
        <UnstyledButton
          key={label}
          className={classes.slot}
          style={{ left: left + step * i, width: step, height: base }}
          // A sparkline's months are too narrow to be targets; the card's own button opens its rows.
          {...(isSpark
            ? { 'aria-hidden': true, 'tabIndex': -1 }
            : { tabIndex: i === (active ?? groups.length - 1) ? 0 : -1 })}
          aria-label={`${labelOf(label)}: ${value === null ? r('state.noData') : valueText(r, unit, value)}`}
          onClick={() => onPick(label)}
          onKeyDown={focusNeighbour}
          onFocus={() => setActive(i)}
          onPointerEnter={() => setActive(i)}
          onBlur={() => setActive(undefined)}
          onPointerLeave={() => setActive(undefined)}
        />
      ))}
      {tip ? (
        <div
          aria-hidden
          className={classes.tip}
          style={{ [isRight ? 'right' : 'left']: tipInset, maxWidth: Math.min(220, width - tipInset) }}
        >
          {labelOf(tip.label)} <b>{tip.value === null ? r('state.noData') : valueText(r, unit, tip.value)}</b>
          {(isSpark || tip.value === null ? [] : (['numerator', 'denominator'] as const)).map((part) => (
            <div key={part}>
              {r(`${metric}.${part}`)} {sumText(tip[part])}
            </div>
          ))}
        </div>
      ) : null}
    </div>
  );
};
