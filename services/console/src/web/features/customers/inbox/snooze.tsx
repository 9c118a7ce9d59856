import { ActionIcon, Menu } from '@mantine/core';
import type { InboxItem } from '@perennial/client/client';
import { inboxMessages } from '@perennial/features/customers/inbox/messages';
import { isDismissible } from '@perennial/features/customers/inbox/rules';
import { IconClockPause } from '@tabler/icons-react';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { inboxKey } from './queries.ts';

const snoozeHours = [
  ['hour', 1],
  ['day', 24],
  ['week', 168],
] as const;

/** `until`: a time snoozes the item, null wakes it, and undefined dismisses it. */
type Mark = { key: string; until?: string | null };

export const useMark = () => {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ key, until }: Mark) =>
      until === undefined
        ? api.post('/v1/inbox/dismiss', { body: { key } })
        : api.post('/v1/inbox/snooze', { body: { key, until } }),
    onSettled: () => client.invalidateQueries({ queryKey: inboxKey }),
  });
};

export const SnoozeMenu = ({
  item: { key, kind, title, snoozedUntil },
  mark,
}: {
  item: InboxItem;
  mark: (mark: Mark) => void;
}) => {
  const s = useMessages(inboxMessages);
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <ActionIcon variant="subtle" color="gray" aria-label={s('snooze', { title })}>
          <IconClockPause size={17} stroke={1.75} aria-hidden />
        </ActionIcon>
      </Menu.Target>
      <Menu.Dropdown>
        {isDismissible(kind) ? <Menu.Item onClick={() => mark({ key })}>{s('dismiss')}</Menu.Item> : null}
        {snoozedUntil ? <Menu.Item onClick={() => mark({ key, until: null })}>{s('wake')}</Menu.Item> : null}
        <Menu.Label>{s('snooze.note')}</Menu.Label>
        {snoozeHours.map(([name, hours]) => (
          <Menu.Item
            key={name}
            onClick={() => mark({ key, until: new Date(Date.now() + hours * 3_600_000).toISOString() })}
          >
            {s(`snooze.${name}`)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
};
