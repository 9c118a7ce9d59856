/** A titled card of a detail page. */
import { Group, Paper, Stack, Title } from '@mantine/core';
import { type ReactNode, useId } from 'react';

type Props = {
  title: string /** The title is a user's text, such as a site's name. */;
  isName?: boolean;
  actions?: ReactNode;
  children: ReactNode;
};

export const Section = ({ title, isName, actions, children }: Props) => {
  const id = useId();
  return (
    <Paper component="section" aria-labelledby={id} withBorder p="md">
      <Stack gap="sm">
        <Group justify="space-between" gap="xs">
          <Title id={id} order={2} size="h5" translate={isName ? 'no' : undefined}>
            {title}
          </Title>
          <Group gap="xs">{actions}</Group>
        </Group>
        {children}
      </Stack>
    </Paper>
  );
};
