/** Groups as bars or as a table. */
import { Anchor, Table, Text, UnstyledButton } from '@mantine/core';
import { biMessages, biPages, sumText, valueText } from '@perennial/features/prevention/bi/messages';
import { meetsTarget, metricOf } from '@perennial/features/prevention/bi/rules';
import { useState } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import classes from './bi.module.css';
import { type ChartProps, fillOf, useLabel } from './plot.tsx';

const useFirst = ({ groups, by }: ChartProps['figure']) => {
  const s = useMessages(biPages);
  const [count, setCount] = useState(by === 'month' ? 12 : 8);
  const more =
    groups.length > count ? (
      <Anchor component="button" size="xs" mt={4} py={4} ta="start" onClick={() => setCount(count * 4)}>
        {s('more', { n: groups.length - count })}
      </Anchor>
    ) : null;
  return { shown: groups.slice(0, count), more };
};

export const Bars = ({ figure, onPick }: ChartProps) => {
  const r = useMessages(biMessages);
  const labelOf = useLabel(figure);
  const { shown, more } = useFirst(figure);
  const { metric, target } = figure;
  const { unit, better } = metricOf(metric);
  const max =
    Math.max(
      unit === 'percent' && better === 'higher' ? 100 : (target ?? 0),
      ...shown.map(({ value }) => value ?? 0),
    ) || 1;
  const share = (value: number): string => `${(Math.max(0, value) / max) * 100}%`;
  // One width for all values, so that the bars share a scale.
  const valueWidth = Math.max(...shown.map(({ value }) => valueText(r, unit, value).length));
  const gridTemplateColumns = `minmax(0, 30%) minmax(0, 1fr) max(4.2rem, ${valueWidth}ch)`;
  return (
    <div>
      {shown.map(({ label, value }) => (
        <UnstyledButton
          key={label}
          className={classes.bar}
          style={{ gridTemplateColumns }}
          onClick={() => onPick(label)}
        >
          <Text span inherit style={{ overflowWrap: 'anywhere' }} translate="no">
            {labelOf(label)}
          </Text>
          <svg width="100%" height={14} aria-hidden="true">
            <rect width="100%" height={14} rx={3} style={{ fill: 'var(--hairline)' }} fillOpacity={0.5} />
            <rect width={share(value ?? 0)} height={14} rx={3} style={{ fill: fillOf(figure, value) }} />
            {target === undefined ? null : (
              <rect
                x={share(target)}
                y={-3}
                width={1.5}
                height={20}
                style={{ fill: 'var(--mantine-color-dimmed)' }}
              />
            )}
          </svg>
          <Text span inherit fw={550} ta="end">
            {valueText(r, unit, value)}
          </Text>
        </UnstyledButton>
      ))}
      {more}
    </div>
  );
};

export const GroupTable = ({ figure, onPick }: ChartProps) => {
  const r = useMessages(biMessages);
  const labelOf = useLabel(figure);
  const { shown, more } = useFirst(figure);
  const { metric, by, target } = figure;
  return (
    <Table.ScrollContainer minWidth={360} type="native">
      <Table fz="sm" verticalSpacing={6} horizontalSpacing={4} className={classes.numbers}>
        <Table.Thead>
          <Table.Tr>
            {[r(`by.${by}`), r(`${metric}.numerator`), r(`${metric}.denominator`), r('value')].map(
              (heading) => (
                <Table.Th key={heading}>{heading}</Table.Th>
              ),
            )}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {shown.map(({ label, numerator, denominator, value }) => (
            <Table.Tr key={label}>
              <Table.Td>
                <Anchor component="button" size="sm" ta="start" translate="no" onClick={() => onPick(label)}>
                  {labelOf(label)}
                </Anchor>
              </Table.Td>
              <Table.Td>{sumText(numerator)}</Table.Td>
              <Table.Td>{sumText(denominator)}</Table.Td>
              <Table.Td fw={550} c={meetsTarget(metric, value, target) === false ? 'var(--bad)' : undefined}>
                {valueText(r, metricOf(metric).unit, value)}
              </Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
      {more}
    </Table.ScrollContainer>
  );
};
