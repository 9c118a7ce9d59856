import { Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';

/** Details that most readers do not need, closed at first. */
export const Fold = ({ label, children }: { label: string; children: ReactNode }) => (
  <details>
    <Text component="summary" size="sm" fw={500} py={6} style={{ cursor: 'pointer' }}>
      {label}
    </Text>
    <Stack mt="xs">{children}</Stack>
  </details>
);
