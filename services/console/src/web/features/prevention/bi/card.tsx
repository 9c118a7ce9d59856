import { ActionIcon, Center, Group, Skeleton, Stack, Text, Title, Tooltip } from '@mantine/core';
import {
  biMessages,
  biPages,
  chartTitle,
  figureNotes,
  filtersText,
  targetText,
  valueText,
} from '@perennial/features/prevention/bi/messages';
import { type Chart, meetsTarget, metricOf } from '@perennial/features/prevention/bi/rules';
import { lastWholeMonths } from '@perennial/features/prevention/bi/rules/period';
import {
  IconAlertTriangle,
  IconArrowDownRight,
  IconArrowUpRight,
  IconChartBarOff,
  IconCircleCheck,
  IconListSearch,
} from '@tabler/icons-react';
import type { HTMLAttributes, ReactNode } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import classes from './bi.module.css';
import { icon, useMonth } from './messages.ts';
import { type ChartProps, maxColumns, Plot } from './plot.tsx';
import type { DatedFigure } from './queries.ts';
import { Bars, GroupTable } from './ranking.tsx';

const Target = ({ figure: { metric, value, target } }: Pick<ChartProps, 'figure'>) => {
  const r = useMessages(biMessages);
  const isMet = meetsTarget(metric, value, target);
  if (isMet === undefined) return null;
  const Icon = isMet ? IconCircleCheck : IconAlertTriangle;
  return (
    <span className={classes.tone} data-good={isMet}>
      <Icon size={14} stroke={2} role="img" aria-label={r(isMet ? 'met' : 'missed')} />
      {r('targetIs', { bound: targetText(r, metricOf(metric), target) })}
    </span>
  );
};

/** The last whole month against the one before. */
const Trend = ({ figure: { metric, groups, from, to } }: { figure: DatedFigure }) => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const month = useMonth();
  const { unit, better } = metricOf(metric);
  const [before, last] = lastWholeMonths(groups, { from, to });
  if (!before || !last || before.value === null || last.value === null) return null;
  const change = last.value - before.value;
  const Icon = change > 0 ? IconArrowUpRight : IconArrowDownRight;
  return (
    <Group gap={8} style={{ rowGap: 0 }}>
      <span
        className={classes.tone}
        data-good={change === 0 ? undefined : change > 0 === (better === 'higher')}
      >
        {change === 0 ? null : <Icon size={14} stroke={2} aria-hidden />}
        {s('inMonth', { month: month(last.label, true), value: valueText(r, unit, last.value) })}
      </span>
      <Text size="xs" c="dimmed">
        {s('inMonth', { month: month(before.label, true), value: valueText(r, unit, before.value) })}
      </Text>
    </Group>
  );
};

const Body = ({ kind, ...props }: ChartProps & Pick<Chart, 'kind'> & { figure: DatedFigure }) => {
  const r = useMessages(biMessages);
  const { figure } = props;
  const { metric, state, value, groups, cause } = figure;
  if (state !== 'ok' && (kind === 'number' || groups.every((group) => group.value === null)))
    return (
      <Center flex={1} mih={kind === 'number' ? 0 : 200}>
        <Stack gap={4} align="center" c="dimmed" maw="100%">
          <IconChartBarOff size={22} stroke={1.5} aria-hidden />
          <Text size="sm" ta="center">
            {r(`state.${state}`)}
          </Text>
          {state === 'failed' && cause ? (
            <Text size="xs" ta="center" lineClamp={3} title={cause} maw="100%" translate="no">
              {cause}
            </Text>
          ) : null}
        </Stack>
      </Center>
    );
  const total = valueText(r, metricOf(metric).unit, value);
  return (
    <>
      <Group gap="xs" align="baseline" style={{ rowGap: 0 }}>
        {kind === 'number' ? (
          <span className={classes.value}>{total}</span>
        ) : (
          <Text size="lg" fw={650}>
            {total}
          </Text>
        )}
        <Target figure={figure} />
      </Group>
      {kind === 'number' ? <Trend figure={figure} /> : null}
      {kind === 'bar' ? <Bars {...props} /> : null}
      {kind === 'table' ? <GroupTable {...props} /> : null}
      {kind === 'line' || kind === 'column' ? <Plot {...props} kind={kind} /> : null}
      {kind === 'number' && groups.length > 1 ? <Plot {...props} kind="spark" /> : null}
    </>
  );
};

type Props = HTMLAttributes<HTMLElement> & {
  chart: Chart;
  /** Undefined while it loads. */
  figure: DatedFigure | undefined;
  /** Opens the rows of a group, or of the total. */
  onPick: (label?: string) => void;
  /** In edit mode. */
  tools?: ReactNode;
};

export const ChartCard = ({ chart, figure, onPick, tools, ...rest }: Props) => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const { metric, kind, by, width } = chart;
  const { apart } = metricOf(metric);
  const title = chartTitle(r, chart);
  const notes = [
    filtersText(r, chart.filters ?? {}),
    apart &&
      figure?.apart !== undefined &&
      r(`apart.${apart}`, { value: valueText(r, 'percent', figure.apart) }),
    kind === 'column' &&
      by !== 'month' &&
      (figure?.groups.length ?? 0) > maxColumns &&
      r('cut', { n: maxColumns }),
    ...(figure ? figureNotes(r, { ...figure, state: 'ok' }) : []),
  ].filter(Boolean);
  return (
    <div {...rest} className={classes.card} data-width={width}>
      {tools}
      <Group justify="space-between" wrap="nowrap" gap={4} align="flex-start">
        <Tooltip label={r(`${metric}.definition`)} multiline maw={300} openDelay={300} position="top-start">
          <Title order={2} fz="sm" fw={550} py={3} translate={chart.title ? 'no' : undefined}>
            {title}
          </Title>
        </Tooltip>
        {figure && (figure.state === 'ok' || figure.skipped > 0) ? (
          <ActionIcon
            variant="subtle"
            color="gray"
            c="dimmed"
            size={26}
            mr={-6}
            aria-label={s('rowsOf', { title })}
            title={s('rows')}
            onClick={() => onPick()}
          >
            <IconListSearch {...icon} />
          </ActionIcon>
        ) : null}
      </Group>
      {figure ? (
        <Body kind={kind} figure={{ ...figure, target: chart.target ?? figure.target }} onPick={onPick} />
      ) : (
        <Skeleton flex={1} mih={kind === 'number' ? 90 : 240} />
      )}
      {notes.length > 0 ? (
        <Text size="xs" c="dimmed">
          {notes.join(' · ')}
        </Text>
      ) : null}
    </div>
  );
};
