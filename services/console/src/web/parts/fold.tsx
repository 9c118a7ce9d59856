import { Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';

type Props = { label: string; children: ReactNode; onToggle?: (isOpen: boolean) => void };

/** Details that most readers do not need, closed at first. */
export const Fold = ({ label, children, onToggle }: Props) => (
  <details onToggle={(event) => onToggle?.(event.currentTarget.open)}>
    <Text component="summary" size="sm" fw={500} py={6} style={{ cursor: 'pointer' }}>
      {label}
    </Text>
    <Stack mt="xs">{children}</Stack>
  </details>
);
