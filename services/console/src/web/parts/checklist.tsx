/** A list of set-up steps, each with its state and its button. */
import { Box, Group, Paper, Text, ThemeIcon, VisuallyHidden } from '@mantine/core';
import { IconCheck } from '@tabler/icons-react';
import type { ReactNode } from 'react';

type Item = { title: string; isDone: boolean; hint: ReactNode; details?: ReactNode; action: ReactNode };

/** `doneLabel` is read by screen readers in place of the tick. */
type Props = { items: readonly Item[]; isNumbered: boolean; doneLabel: string };

export const Checklist = ({ items, isNumbered, doneLabel }: Props) => (
  <Paper component="ol" withBorder m={0} p={0} style={{ listStyle: 'none' }}>
    {items.map(({ title, isDone, hint, details, action }, i) => (
      <Group
        key={title}
        component="li"
        p="md"
        style={i === 0 ? undefined : { borderTop: '1px solid var(--hairline)' }}
      >
        <ThemeIcon radius="xl" size={28} fz="sm" fw={600} variant={isDone ? 'filled' : 'default'} aria-hidden>
          {isDone ? <IconCheck size={16} stroke={2.5} /> : isNumbered && i + 1}
        </ThemeIcon>
        <Box flex="1 1 220px">
          <Text fw={600}>
            {title}
            {isDone ? <VisuallyHidden>{doneLabel}</VisuallyHidden> : null}
          </Text>
          <Text size="sm" c="dimmed">
            {hint}
          </Text>
          {details}
        </Box>
        {action}
      </Group>
    ))}
  </Paper>
);
