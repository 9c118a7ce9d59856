import { Stack, Title } from '@mantine/core';
import type { ReactNode } from 'react';

/** One section of the ticket's side panel. */
export const Section = ({ title, children }: { title: string; children: ReactNode }) => (
  <Stack gap={6} component="section" aria-label={title}>
    <Title order={2}>{title}</Title>
    {children}
  </Stack>
);
