import { Paper, SimpleGrid, Text } from '@mantine/core';
import type { Survey } from '@perennial/client/client';
import { surveyMessages } from '@perennial/features/quality/survey/messages';
import { useMessages } from '../../../i18n/hooks.ts';

export const percent = (value: number | null | undefined): string =>
  typeof value === 'number' ? `${value}%` : '–';
export const score = (value: number | null | undefined): string => value?.toFixed(2) ?? '–';

export const Figures = ({
  figures,
  change,
}: {
  figures: NonNullable<Survey['figures']>;
  change?: number | null;
}) => {
  const v = useMessages(surveyMessages);
  const tiles = [
    [
      v('mean'),
      score(figures.mean),
      typeof change === 'number' && `${v('change')} ${change > 0 ? '+' : ''}${score(change)}`,
    ],
    [v('satisfied'), percent(figures.satisfiedPct)],
    [v('responseRate'), percent(figures.responsePct), v('responses', figures)],
    [v('lowScores'), `${figures.lowScores}`],
  ] as const;
  return (
    <SimpleGrid cols={{ base: 2, md: 4 }}>
      {tiles.map(([name, value, note]) => (
        <Paper key={name} withBorder p="sm">
          <Text size="xs" c="dimmed">
            {name}
          </Text>
          <Text fz={24} fw={600}>
            {value}
          </Text>
          <Text size="xs" c="dimmed">
            {note}
          </Text>
        </Paper>
      ))}
    </SimpleGrid>
  );
};
