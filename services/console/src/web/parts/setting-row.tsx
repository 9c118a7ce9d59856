import { Box, Group, Text } from '@mantine/core';
import type { ReactNode } from 'react';

type Props = { name: string; hint: string; value: ReactNode; children: ReactNode };

/** A setting with its value. The children are the buttons that change it. */
export const SettingRow = ({ name, hint, value, children }: Props) => (
  <Group pt="sm" style={{ borderTop: '1px solid var(--hairline)' }}>
    <Box flex="1 1 260px">
      <Text size="sm" fw={500}>
        {name}
      </Text>
      <Text size="xs" c="dimmed" maw={480}>
        {hint}
      </Text>
    </Box>
    <Box fz="sm">{value}</Box>
    {children ? <Group gap="xs">{children}</Group> : null}
  </Group>
);
