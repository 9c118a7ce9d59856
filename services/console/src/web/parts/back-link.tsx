/** The link from a detail page to its list. */
import { Anchor, type AnchorProps } from '@mantine/core';
import { IconChevronLeft } from '@tabler/icons-react';
import { createLink } from '@tanstack/react-router';
import type { ComponentPropsWithRef } from 'react';

export const BackLink = createLink(
  ({ children, ...props }: Omit<ComponentPropsWithRef<'a'>, keyof AnchorProps>) => (
    <Anchor
      {...props}
      size="sm"
      c="dimmed"
      w="fit-content"
      display="flex"
      mb={-8}
      style={{ alignItems: 'center', gap: 2 }}
    >
      <IconChevronLeft size={16} stroke={1.75} aria-hidden />
      {children}
    </Anchor>
  ),
);
