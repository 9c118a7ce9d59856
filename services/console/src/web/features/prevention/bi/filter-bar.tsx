import { Group, Loader, Select, TextInput } from '@mantine/core';
import type { MetricSite } from '@perennial/client/client';
import { biMessages, biPages } from '@perennial/features/prevention/bi/messages';
import {
  type Chart,
  type Days,
  type Dimension,
  dimensions,
  periodPresets,
  type View,
} from '@perennial/features/prevention/bi/rules';
import { daysOf } from '@perennial/features/prevention/bi/rules/period';
import { IconBuildingFactory2, IconCalendar } from '@tabler/icons-react';
import { type ReactNode, useState } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { icon } from './messages.ts';
import { useFigures } from './queries.ts';

type Props = { view: View; onChange: (view: Partial<View>) => void };

/** Its choices are queried when it first gets the focus. */
export const DimensionFilter = ({
  view,
  onChange,
  by,
  charts,
}: Props & { by: Dimension; charts: readonly Chart[] }) => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const [isWanted, setWanted] = useState(false);
  const { query } = useFigures(
    { ...view, filters: {} },
    charts.map(({ metric }) => ({ metric, by })),
    isWanted,
  );
  const value = view.filters[by];
  const labels = [
    ...(query.data?.figures.flatMap(({ groups }) => groups.map(({ label }) => label)) ?? []),
    ...(value === undefined ? [] : [value]),
  ];
  // Mantine takes an empty value for no choice.
  const data = [...new Set(labels)]
    .sort((a, b) => a.localeCompare(b))
    .map((label) => ({ value: `=${label}`, label: label || r('noLabel') }));
  return (
    <Select
      data={data}
      size={'xs'}
      w={value === undefined ? 104 : 170}
      searchable={true}
      clearable={true}
      limit={200}
      comboboxProps={{ width: 240, position: 'bottom-start' }}
      clearButtonProps={{
        'aria-label': s('clear', { name: r(`by.${by}`) }),
        'aria-hidden': false,
        'tabIndex': 0,
      }}
      aria-label={r(`by.${by}`)}
      placeholder={r(`by.${by}`)}
      nothingFoundMessage={query.isFetching ? <Loader size="xs" /> : s('noValues')}
      value={value === undefined ? null : `=${value}`}
      onFocus={() => setWanted(true)}
      onChange={(next) => {
        const { [by]: _, ...others } = view.filters;
        onChange({ filters: next === null ? others : { ...others, [by]: next.slice(1) } });
      }}
    />
  );
};

const PeriodFilter = ({ view: { period }, onChange, days }: Props & { days: Days | undefined }) => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const preset = periodPresets.find((one) => one === period);
  const range = (preset ? days : daysOf(period, '')) ?? daysOf('this-month', new Date().toISOString());
  const setRange = (given: Partial<Days>): void => {
    const next = `${given.from ?? range?.from}..${given.to ?? range?.to}`;
    if (daysOf(next, '')) onChange({ period: next });
  };
  return (
    <>
      <Select
        size={'xs'}
        w={160}
        allowDeselect={false}
        leftSection={<IconCalendar {...icon} />}
        maxDropdownHeight={340}
        aria-label={r('period')}
        data={([...periodPresets, 'custom'] as const).map((value) => ({
          value,
          label: s(`period.${value}`),
        }))}
        value={preset ?? 'custom'}
        onChange={(value) =>
          value === 'custom' || value === null ? setRange({}) : onChange({ period: value })
        }
      />
      {(preset ? [] : (['from', 'to'] as const)).map((end) => (
        <TextInput
          key={end}
          type="date"
          size="xs"
          aria-label={s(end)}
          defaultValue={range?.[end]}
          onChange={({ target }) => setRange({ [end]: target.value })}
        />
      ))}
    </>
  );
};

type BarProps = Props & {
  sites: readonly MetricSite[];
  charts: readonly Chart[];
  days: Days | undefined;
  children: ReactNode;
};

export const FilterBar = ({ sites, charts, days, children, ...props }: BarProps) => {
  const r = useMessages(biMessages);
  const { view, onChange } = props;
  const mapped = sites.find(({ id }) => id === view.site)?.metrics ?? [];
  return (
    <Group gap={8}>
      <Select
        size={'xs'}
        w={190}
        allowDeselect={false}
        searchable={sites.length > 8}
        readOnly={sites.length === 1}
        leftSection={<IconBuildingFactory2 {...icon} />}
        aria-label={r('site')}
        data={sites.map(({ id, name }) => ({ value: id, label: name }))}
        value={view.site}
        onChange={(site) => site && onChange({ site, filters: {} })}
      />
      <PeriodFilter {...props} days={days} />
      {dimensions.map((by) => {
        const own = charts.filter(({ metric }) =>
          mapped.some(({ id, dimensions: has }) => id === metric && has.includes(by)),
        );
        return own.length > 0 || view.filters[by] !== undefined ? (
          <DimensionFilter key={by} {...props} by={by} charts={own} />
        ) : null;
      })}
      <Group gap={4} ml="auto">
        {children}
      </Group>
    </Group>
  );
};
