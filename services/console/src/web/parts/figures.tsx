/** A row of headline figures. */
import { Paper, SimpleGrid, Text } from '@mantine/core';
import type { ReactNode } from 'react';

export const Figures = ({ figures }: { figures: readonly (readonly [name: string, value: ReactNode])[] }) => (
  <SimpleGrid cols={{ base: 2, sm: figures.length === 5 ? 5 : 4 }} spacing="sm">
    {figures.map(([name, value]) => (
      <Paper key={name} withBorder px="md" py="xs">
        <Text size="xs" c="dimmed">
          {name}
        </Text>
        <Text fz={{ base: 16, sm: 22 }} fw={600} style={{ overflowWrap: 'anywhere' }}>
          {value}
        </Text>
      </Paper>
    ))}
  </SimpleGrid>
);
