/** The dialog that adds or changes a chart, with a live preview. */
import {
  Button,
  Group,
  NumberInput,
  SegmentedControl,
  Select,
  SimpleGrid,
  Stack,
  Text,
  TextInput,
} from '@mantine/core';
import { biMessages, biPages, chartTitle } from '@perennial/features/prevention/bi/messages';
import {
  type Chart,
  chartKinds,
  chartWidths,
  erpMetricIds,
  metricOf,
  type View,
} from '@perennial/features/prevention/bi/rules';
import { useState } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { Failed } from '../../../parts/state.tsx';
import classes from './bi.module.css';
import { ChartCard } from './card.tsx';
import { DimensionFilter } from './filter-bar.tsx';
import { useFigures } from './queries.ts';

export const newChart: Chart = { metric: 'customer-otif', kind: 'line', by: 'month', width: 'medium' };

export const ChartForm = ({
  initial,
  view,
  onDone,
}: {
  initial: Chart;
  view: View;
  onDone: (chart: Chart) => void;
}) => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const [chart, setChart] = useState(initial);
  const { query, figureOf } = useFigures(view, [chart]);
  const { metric, kind, by, width, filters = {} } = chart;
  const { dimensions } = metricOf(metric);
  const set = (change: Partial<Chart>): void => setChart({ ...chart, ...change });
  const isByMonth = kind === 'number' || kind === 'line';
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onDone({ ...chart, title: chart.title?.trim() || undefined });
      }}
    >
      <SimpleGrid cols={{ base: 1, sm: 2 }} spacing="lg">
        <Stack gap="sm">
          <Select
            label={r('metric')}
            allowDeselect={false}
            searchable={true}
            value={metric}
            data={erpMetricIds.map((value) => ({ value, label: r(`${value}.name`) }))}
            onChange={(id) => id && setChart({ metric: id, kind, width, by: 'month' })}
          />
          <Text size="xs" c="dimmed" mt={-6}>
            {r(`${metric}.definition`)}
          </Text>
          <SegmentedControl
            size={'xs'}
            aria-label={s('kind')}
            value={kind}
            data={chartKinds.map((value) => ({ value, label: s(`kind.${value}`) }))}
            onChange={(next) =>
              set({
                kind: next,
                by:
                  next === 'number' || next === 'line'
                    ? 'month'
                    : next === 'bar' && by === 'month'
                      ? (dimensions[0] ?? by)
                      : by,
                width: next === 'number' ? 'small' : width === 'small' ? 'medium' : width,
              })
            }
          />
          <Group grow>
            <Select
              label={s('groupBy')}
              allowDeselect={false}
              disabled={isByMonth}
              value={by}
              data={(['month', ...dimensions] as const).map((value) => ({ value, label: r(`by.${value}`) }))}
              onChange={(next) => next && set({ by: next })}
            />
            <Select
              label={s('width')}
              allowDeselect={false}
              value={width}
              data={chartWidths.map((value) => ({ value, label: s(`width.${value}`) }))}
              onChange={(next) => next && set({ width: next })}
            />
          </Group>
          <Group grow>
            <TextInput
              label={s('title')}
              maxLength={100}
              placeholder={chartTitle(r, { metric, by })}
              value={chart.title ?? ''}
              onChange={({ target }) => set({ title: target.value || undefined })}
            />
            <NumberInput
              label={r('target')}
              hideControls={true}
              allowNegative={false}
              placeholder={`${figureOf(chart)?.target ?? ''}`}
              key={metric}
              defaultValue={chart.target}
              onValueChange={({ floatValue }) => set({ target: floatValue })}
            />
          </Group>
          <Text size="sm" fw={500}>
            {s('ownFilters')}
          </Text>
          <Group gap={8} mt={-6}>
            {dimensions.map((name) => (
              <DimensionFilter
                key={name}
                by={name}
                charts={[chart]}
                view={{ ...view, filters }}
                onChange={(next) => set({ filters: next.filters })}
              />
            ))}
          </Group>
        </Stack>
        <div className={classes.canvas} inert>
          {query.error ? (
            <Failed error={query.error} />
          ) : (
            <ChartCard chart={chart} figure={figureOf(chart)} onPick={() => undefined} />
          )}
        </div>
      </SimpleGrid>
      <Group justify="flex-end" mt="md">
        <Button type="submit">{s('apply')}</Button>
      </Group>
    </form>
  );
};
