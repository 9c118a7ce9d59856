/** Who is being paged about the ticket, and who was. */
import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import type { Paging } from '@perennial/client/client';
import { pagingMessages } from '@perennial/messages/desk/paging';
import {
  IconBellOff,
  IconBellRinging,
  IconBrandWechat,
  IconCheck,
  IconMail,
  IconMessage,
  IconPhone,
  type TablerIcon,
} from '@tabler/icons-react';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { api, background } from '../../../../api/client.ts';
import { useNameOf } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { useMessages } from '../../../../i18n/hooks.ts';
import { When } from '../../../../parts/instant.tsx';
import { Failed } from '../../../../parts/state.tsx';
import { icon } from '../look.ts';
import type { TicketDetail } from '../queries.ts';
import { Section } from './section.tsx';

const icons = { wecom: IconBrandWechat, sms: IconMessage, voice: IconPhone, email: IconMail };
const shownAttempts = 6;

const usePagings = (no: string): readonly Paging[] =>
  useQuery({
    queryKey: ['ticket', no, 'pagings'],
    queryFn: ({ signal }) =>
      api.get('/v1/tickets/{no}/pagings', { params: { no }, headers: background, signal }),
    enabled: useMe().can('paging.read'),
    // A page is no event of the ticket, so the live updates do not announce it.
    refetchInterval: ({ state }) => (state.data?.items.some(({ ended }) => !ended) ? 3_000 : false),
  }).data?.items ?? [];

export const PagingBanner = ({ ticket: { no, next } }: { ticket: TicketDetail }) => {
  const [s, nameOf, client] = [useMessages(pagingMessages), useNameOf(), useQueryClient()];
  const { can } = useMe();
  const running = usePagings(no).find(({ ended }) => !ended);
  const { mutate, isPending, error } = useMutation({
    mutationFn: () => api.post('/v1/tickets/{no}/pagings/acknowledge', { params: { no } }),
    onSettled: () => client.invalidateQueries({ queryKey: ['ticket', no] }),
  });
  if (!running) return null;
  const last = running.attempts.at(-1);
  return (
    <Alert color="red" py={8} px="sm" flex="none" role="status">
      <Group gap="xs">
        <IconBellRinging {...icon} style={{ flex: 'none' }} />
        <Text size="sm" flex="1 1 180px">
          {last
            ? s('paging.running', { person: nameOf('people', last.person) ?? last.person })
            : s('paging.starting')}{' '}
          {last && running.nextAt ? <When at={running.nextAt} /> : null}
        </Text>
        {/* The ticket's own Acknowledge button does the same, where it has one. */}
        {can('command:acknowledge') && !next.includes('acknowledge') ? (
          <Button size="xs" variant="default" loading={isPending} onClick={() => mutate()}>
            {s('paging.acknowledge')}
          </Button>
        ) : null}
      </Group>
      {error ? <Failed error={error} /> : null}
    </Alert>
  );
};

type RowProps = { icon: TablerIcon; at: string; note?: string | undefined; children: ReactNode };

const Row = ({ icon: Icon, at, note, children }: RowProps) => (
  <Group gap={6} wrap="nowrap" align="flex-start">
    <Icon {...icon} size={14} style={{ flex: 'none', marginTop: 3 }} color="var(--mantine-color-dimmed)" />
    <Stack gap={0} flex={1} miw={0} style={{ overflowWrap: 'anywhere' }}>
      <Text size="sm">{children}</Text>
      <Text size="xs" c="dimmed">
        <When at={at} />
        {note ? ` · ${note}` : null}
      </Text>
    </Stack>
  </Group>
);

const Attempts = ({ paging: { attempts, ended } }: { paging: Paging }) => {
  const [s, nameOf] = [useMessages(pagingMessages), useNameOf()];
  const [showsAll, setShowsAll] = useState(false);
  const hidden = showsAll ? 0 : Math.max(0, attempts.length - shownAttempts);
  return (
    <>
      {hidden > 0 ? (
        <Button size="compact-xs" variant="subtle" color="gray" onClick={() => setShowsAll(true)}>
          {s('paging.earlier', { count: hidden })}
        </Button>
      ) : null}
      {attempts.slice(hidden).map(({ at, round, person, channel, result, error = '' }) => (
        <Row
          key={`${round}/${person}/${channel}`}
          icon={icons[channel]}
          at={at}
          note={result === 'sent' ? undefined : s(`paging.result.${result}`, { error })}
        >
          <span translate="no">{nameOf('people', person)}</span> · {s(`paging.channel.${channel}`)}
        </Row>
      ))}
      {ended ? (
        <Row icon={ended.how === 'acknowledged' ? IconCheck : IconBellOff} at={ended.at}>
          {s(`paging.ended.${ended.how}`, { person: nameOf('people', ended.by) ?? ended.by })}
        </Row>
      ) : null}
    </>
  );
};

export const PagingHistory = ({ ticket }: { ticket: TicketDetail }) => {
  const s = useMessages(pagingMessages);
  const pagings = usePagings(ticket.no).filter(({ attempts, ended }) => ended || attempts.length > 0);
  if (pagings.length === 0) return null;
  return (
    <Section title={s('paging.title')}>
      {pagings.map((paging) => (
        <Attempts key={paging.id} paging={paging} />
      ))}
    </Section>
  );
};
