/** A figure beside those of earlier periods. */
import { Text } from '@mantine/core';
import { type Measured, trendOf } from '@perennial/domain/contracts/metrics/trend';
import { IconArrowDownRight, IconArrowRight, IconArrowUpRight } from '@tabler/icons-react';
import { useReportT } from './format.ts';

const icons = { up: IconArrowUpRight, down: IconArrowDownRight, flat: IconArrowRight };
const colors = { better: 'light-dark(#087f5b, #63e6be)', worse: 'var(--mantine-color-error)' };

export const TrendMark = ({ now, before }: { now: Measured; before: Measured | undefined }) => {
  const tReport = useReportT();
  const trend = trendOf(now, before);
  if (!trend) return null;
  const Icon = icons[trend.direction];
  return (
    <Text span size="xs" fw={500} c={trend.verdict ? colors[trend.verdict] : 'dimmed'} data-whole>
      <Icon size={14} style={{ verticalAlign: -3 }} aria-hidden />{' '}
      {tReport(`trend.${trend.verdict ?? trend.direction}`)}
    </Text>
  );
};

/** One bar for each period, the oldest first. The same values are beside it as text. */
export const Bars = ({
  values,
}: {
  values: readonly { period: string; value: number | null | undefined }[];
}) => {
  const most = Math.max(...values.map(({ value }) => value ?? 0));
  if (values.length < 2 || most === 0) return null;
  return (
    <svg width={values.length * 10} height={28} aria-hidden="true" style={{ flex: 'none' }}>
      {values.map(({ period, value }, i) => {
        const height = Math.max(1, (28 * (value ?? 0)) / most);
        return (
          <rect
            key={period}
            x={i * 10}
            y={28 - height}
            width={7}
            height={height}
            rx={1.5}
            fill="var(--mantine-color-pine-6)"
            opacity={i === values.length - 1 ? 1 : 0.3}
          />
        );
      })}
    </svg>
  );
};
