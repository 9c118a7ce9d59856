import { Badge, Group, Text } from '@mantine/core';
import type { CustomerHealth } from '@perennial/client/client';
import { percentText } from '@perennial/domain/contracts/metrics/percent';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import {
  type Grade,
  type Signal,
  type SignalName,
  signalNames,
} from '@perennial/features/customers/customer/rules';
import { IconAlertCircleFilled } from '@tabler/icons-react';
import { useMessages } from '../../../i18n/hooks.ts';
import { Figures } from '../../../parts/figures.tsx';

const colors: Record<Grade, string> = { risk: 'red', watch: 'orange', unknown: 'gray', good: 'teal' };

export const GradeBadge = ({ grade, isLost }: Pick<CustomerHealth, 'grade' | 'isLost'>) => (
  <Badge variant="light" color={colors[grade]} miw="max-content">
    {useMessages(customerMessages)(isLost ? 'lost' : `grade.${grade}`)}
  </Badge>
);

const textOf = (
  s: ReturnType<typeof customerMessages>,
  name: SignalName,
  { grade, value, count }: Signal,
): string => {
  if (value !== undefined) return value < 0 ? s('ended') : s(`value.${name}`, { value });
  if (grade === 'risk') return s('missed');
  return s(count ? 'notMeasured' : 'noData');
};

export const SignalValue = ({ name, signal }: { name: SignalName; signal: Signal }) => {
  const s = useMessages(customerMessages);
  const { grade, value } = signal;
  const warns = grade === 'risk' || grade === 'watch';
  return (
    <Group component="span" gap={6} wrap="nowrap" c={value === undefined && !warns ? 'dimmed' : undefined}>
      {textOf(s, name, signal)}
      {warns ? (
        <IconAlertCircleFilled
          size={15}
          color={`var(--mantine-color-${colors[grade]}-filled)`}
          role="img"
          aria-label={s(`grade.${grade}`)}
        />
      ) : null}
    </Group>
  );
};

export const HealthFigures = ({ signals }: Pick<CustomerHealth, 'signals'>) => {
  const s = useMessages(customerMessages);
  const basisOf = (name: SignalName, { value, count }: Signal): string | undefined =>
    count && value !== undefined && name !== 'late' && name !== 'renewal'
      ? s(`basis.${name}`, { count, percent: percentText(signals.satisfaction.satisfiedPct ?? 0) })
      : undefined;
  return (
    <Figures
      figures={signalNames.map((name) => [
        s(`signal.${name}`),
        <>
          <SignalValue name={name} signal={signals[name]} />
          <Text span display="block" size="xs" c="dimmed" fw={400}>
            {basisOf(name, signals[name])}
          </Text>
        </>,
      ])}
    />
  );
};
