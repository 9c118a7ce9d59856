/** The page heading, with badges and actions. Also sets the document title. */
import { Group, Title } from '@mantine/core';
import { type ReactNode, useEffect } from 'react';

/** `own` marks a title that is user data and must not be translated. */
type Props = { title: string; own?: true; children?: ReactNode; actions?: ReactNode };

export const PageTitle = ({ title, own, children, actions }: Props) => {
  useEffect(() => {
    document.title = `${title} · Perennial`;
  }, [title]);
  return (
    <Group justify="space-between">
      <Group gap="sm">
        <Title order={1} size="h3" translate={own ? 'no' : undefined}>
          {title}
        </Title>
        {children}
      </Group>
      {actions === undefined ? null : (
        <Group gap="xs" maw="100%">
          {actions}
        </Group>
      )}
    </Group>
  );
};
