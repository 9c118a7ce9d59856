import { Group } from '@mantine/core';
import { IconStar, IconStarFilled } from '@tabler/icons-react';
import { icon } from '../look.ts';

export const Stars = ({ rating }: { rating: number }) => (
  <Group gap={1} wrap="nowrap">
    {[1, 2, 3, 4, 5].map((n) =>
      n <= rating ? (
        <IconStarFilled key={n} {...icon} size={14} color="var(--mantine-color-yellow-7)" />
      ) : (
        <IconStar key={n} {...icon} size={14} color="var(--mantine-color-gray-5)" />
      ),
    )}
    <span style={{ marginLeft: 6 }}>{`${rating}/5`}</span>
  </Group>
);
