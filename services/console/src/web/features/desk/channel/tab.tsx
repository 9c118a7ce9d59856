/** The channels on which customers reach the vendor and staff are paged, with their health. */
import { Button, Group, Menu, Stack, Text } from '@mantine/core';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { IconPlugConnected, IconPlus } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, background } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { ChannelCard } from './card.tsx';
import { channelsKey, EditChannel, type Editing } from './edit.tsx';
import type { Channel, KindView } from './kind.ts';
import { useKinds } from './kinds.ts';

const freeId = (kind: string, channels: readonly Channel[]): string => {
  for (let n = 1; ; n += 1) if (!channels.some(({ id }) => id === `${kind}-${n}`)) return `${kind}-${n}`;
};

export const Channels = () => {
  const s = useMessages(inboundMessages);
  const kinds = useKinds();
  const mayManage = useMe().can('channel.manage');
  const [editing, setEditing] = useState<Editing>();
  const { data, error, refetch } = useQuery({
    queryKey: channelsKey,
    queryFn: ({ signal }) => api.get('/v1/channels', { signal, headers: background }),
    refetchInterval: 10_000,
  });
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const view = editing && kinds[editing.kind];
  return (
    <Stack gap="sm">
      {mayManage ? (
        <Group justify="flex-end">
          <Menu position="bottom-end" width={340}>
            <Menu.Target>
              <Button size="xs" leftSection={<IconPlus size={16} stroke={1.75} />}>
                {s('channels.add')}
              </Button>
            </Menu.Target>
            <Menu.Dropdown>
              {(Object.entries(kinds) as [Channel['kind'], KindView][]).map(([kind, { label, about }]) => (
                <Menu.Item key={kind} onClick={() => setEditing({ kind, id: freeId(kind, data.items) })}>
                  <Text span display="block" size="sm" fw={500}>
                    {label}
                  </Text>
                  <Text span display="block" size="xs" c="dimmed">
                    {about}
                  </Text>
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </Menu>
        </Group>
      ) : null}
      {data.items.length === 0 ? (
        <Empty icon={IconPlugConnected} title={s('channels.none')}>
          {s('channels.how')}
        </Empty>
      ) : null}
      {data.items.map((channel) => (
        <ChannelCard
          key={channel.id}
          channel={channel}
          view={kinds[channel.kind]}
          onEdit={() => setEditing({ ...channel, channel })}
        />
      ))}
      {editing && view ? (
        <EditChannel
          kind={editing.kind}
          id={editing.id}
          channel={editing.channel && (data.items.find(({ id }) => id === editing.id) ?? editing.channel)}
          view={view}
          onClose={() => setEditing(undefined)}
        />
      ) : null}
    </Stack>
  );
};
