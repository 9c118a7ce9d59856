import { Text } from '@mantine/core';
import type { ReactNode } from 'react';

/** A quiet line in place of a short list that is empty. */
export const Note = ({ children }: { children: ReactNode }) => (
  <Text size="sm" c="dimmed">
    {children}
  </Text>
);
