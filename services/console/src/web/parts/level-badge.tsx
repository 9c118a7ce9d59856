import { Badge } from '@mantine/core';
import type { Level } from '@perennial/domain/desk/ticket/rules';

const colors = { P1: 'red', P2: 'orange', P3: 'gray', P4: 'gray' } as const satisfies Record<Level, string>;

export const LevelBadge = ({ level }: { level: Level }) => (
  <Badge size="sm" variant="light" color={colors[level]}>
    {level}
  </Badge>
);
