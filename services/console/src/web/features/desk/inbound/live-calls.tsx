/** Shows a ringing or answered call on whatever page the agent has open. */
import { Button, CloseButton, Group, Paper, Stack, Text } from '@mantine/core';
import type { Call } from '@perennial/client/client';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { IconPhoneCall } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useDirectory } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { CallerTickets, LogCall, useCallerName } from './call.tsx';
import classes from './inbound.module.css';
import { callsQuery } from './queries.ts';

export const LiveCalls = () => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const nameOf = useCallerName();
  const { id: me } = useMe();
  const { people } = useDirectory();
  const [hidden, setHidden] = useState<string[]>([]);
  const [logging, setLogging] = useState<Call>();
  const isColleagues = ({ agent }: Call): boolean =>
    people.some(({ id, name }) => id !== me && (id === agent || name === agent));
  const calls = (useQuery(callsQuery(true)).data?.items ?? []).filter(
    (call) => !call.ticket && !hidden.includes(call.id) && !isColleagues(call),
  );
  if (logging) return <LogCall call={logging} onClose={() => setLogging(undefined)} />;
  return (
    <Stack className={classes.pop} gap="xs" aria-live="polite">
      {calls.slice(0, 2).map((call) => (
        <Paper key={call.id} component="section" aria-label={nameOf(call)} withBorder shadow="lg" p="sm">
          <Stack gap="xs">
            <Group gap="xs" wrap="nowrap" align="flex-start">
              <IconPhoneCall size={20} stroke={1.75} aria-hidden />
              <Stack gap={0} flex={1} miw={0}>
                <Text size="sm" fw={600} translate="no">
                  {nameOf(call)}
                </Text>
                <Text size="xs" c="dimmed">
                  {[
                    s(`call.${call.state}`),
                    s(`direction.${call.direction}`),
                    call.callers.length > 0 && call.number,
                  ]
                    .filter(Boolean)
                    .join(' · ')}
                </Text>
              </Stack>
              <CloseButton aria-label={t('common.close')} onClick={() => setHidden([...hidden, call.id])} />
            </Group>
            <CallerTickets call={call} max={3} />
            <Button size="xs" onClick={() => setLogging(call)}>
              {s('adopt.log')}
            </Button>
          </Stack>
        </Paper>
      ))}
    </Stack>
  );
};
