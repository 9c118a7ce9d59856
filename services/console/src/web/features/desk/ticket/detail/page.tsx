/** The page of one ticket, for staff and customers alike. */

import { Group, Stack, Text, Title } from '@mantine/core';
import { useDocumentTitle } from '@mantine/hooks';
import { placeName } from '@perennial/compose/ticket-context';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useEffect, useRef } from 'react';
import { useNameOf } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { readAgain } from '../../../../api/refetch.ts';
import { useLocale, useT } from '../../../../i18n/hooks.ts';
import { LevelBadge } from '../../../../parts/level-badge.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { EvidencePanel } from '../../../prevention/collector/index.ts';
import { OutageReviews } from '../../inbound/index.ts';
import { Composer } from '../composer/composer.tsx';
import { Conversation } from '../conversation/conversation.tsx';
import { clockMs, useTicketChanges } from '../live.ts';
import { type TicketDetail, ticketQuery, timelineQuery } from '../queries.ts';
import { StateBadge } from '../state-badge.tsx';
import { TurnBadge } from '../turn-badge.tsx';
import { Actions } from './actions.tsx';
import { NextDeadline } from './clocks.tsx';
import classes from './page.module.css';
import { PagingBanner } from './paging.tsx';
import { Waits } from './pending.tsx';
import { Questions } from './questions.tsx';
import { SidePanel } from './side-panel.tsx';
import { Steps } from './steps.tsx';
import { Undelivered } from './undelivered.tsx';

const { useParams } = getRouteApi('/tickets/$no');

const Workspace = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const locale = useLocale();
  const nameOf = useNameOf();
  const { no, title, context } = ticket;
  const customerName = nameOf('customers', ticket.customer);
  const { data: events } = useQuery(timelineQuery(no));
  const scroller = useRef<HTMLElement>(null);
  const { id } = useMe();
  const lastOwn = events?.findLast(({ actor }) => actor.id === id)?.seq;
  useEffect(() => {
    // Shows what the user has just done. 0 is the bottom, because the direction is reversed.
    if (lastOwn) scroller.current?.scrollTo({ top: 0 });
  }, [lastOwn]);
  useDocumentTitle(`${no} · ${title} · Perennial`);
  return (
    <div className={classes.page}>
      <div className={classes.head}>
        <Group justify="space-between" align="flex-start" gap="sm">
          <Stack gap={6} flex="1 1 340px" miw={0}>
            <Title order={1} size="h3" translate="no" style={{ overflowWrap: 'anywhere' }}>
              <Text span inherit c="dimmed" fw={450} mr={4}>
                {no}
              </Text>{' '}
              {title}
            </Title>
            <Group gap={6}>
              <LevelBadge level={ticket.level} />
              <StateBadge ticket={ticket} />
              <TurnBadge turn={ticket.turn} />
              <NextDeadline ticket={ticket} />
              <Text size="xs" c="dimmed" ml={4} translate="no">
                {ticket.sources?.site === 'unknown' && customerName ? `${customerName} · ` : null}
                {placeName(ticket, 'site', context.siteName, locale)} ·{' '}
                {placeName(ticket, 'module', nameOf('modules', ticket.module) ?? '', locale)}
              </Text>
            </Group>
          </Stack>
          <Actions ticket={ticket} />
        </Group>
        <Steps ticket={ticket} />
      </div>
      <div className={classes.main}>
        <PagingBanner ticket={ticket} />
        <OutageReviews ticket={no} />
        <Undelivered ticket={ticket} />
        <Waits ticket={ticket} />
        <EvidencePanel ticket={ticket} />
        <Questions ticket={ticket} />
        <section
          ref={scroller}
          className={classes.conversation}
          aria-label={t('timeline.title')}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, which must work by keyboard
          tabIndex={0}
        >
          <Conversation ticket={ticket} />
        </section>
        {events ? <Composer ticket={ticket} events={events} /> : null}
      </div>
      <SidePanel ticket={ticket} />
    </div>
  );
};

export const TicketPage = () => {
  const { no } = useParams();
  const client = useQueryClient();
  const { data: ticket, error, refetch } = useQuery({ ...ticketQuery(no), refetchInterval: clockMs });
  useTicketChanges(['ticket', no], (changed) => {
    if (changed.no === no) void readAgain(client, ['ticket', no]);
  });
  // A failed refetch must not unmount an open form.
  if (!ticket) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  return <Workspace key={no} ticket={ticket} />;
};
