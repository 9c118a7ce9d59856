import { Text } from '@mantine/core';
import type { ReactNode } from 'react';

/** A labelled passage that a user wrote, with its line breaks. */
export const Passage = ({ label, children }: { label: string; children: ReactNode }) => (
  <div>
    <Text size="xs" c="dimmed" fw={500} mb={2}>
      {label}
    </Text>
    <Text
      size="sm"
      component="div"
      translate="no"
      style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}
    >
      {children}
    </Text>
  </div>
);
