/** A ticket's description, messages and events, oldest first. */

import { Button } from '@mantine/core';
import { eventText } from '@perennial/compose/notice';
import { conflictText } from '@perennial/compose/ticket-context';
import { attachmentsOf, isAnswer, isMessage } from '@perennial/domain/desk/ticket/message/rules';
import { messageChannels, ticketChannels } from '@perennial/domain/desk/ticket/rules';
import { isRule } from '@perennial/domain/scope/rules';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useMe } from '../../../../api/me.ts';
import { useLocale, useMessages, useT } from '../../../../i18n/hooks.ts';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { Original } from '../../inbound/index.ts';
import { useAuthorOf, useNamesOn } from '../detail/names.ts';
import { Files } from '../files/files.tsx';
import { type TicketDetail, type TimelineEvent, ticketQuery, timelineQuery } from '../queries.ts';
import classes from './conversation.module.css';
import { DeliveryStates, deliveriesOf, useDeliveries } from './delivery-states.tsx';
import { EventLines } from './event-lines.tsx';
import { LinkedText } from './linked-text.tsx';
import { Details, Message } from './message.tsx';
import { OutgoingMessage } from './outgoing.tsx';
import { stepOf, textIn } from './step.tsx';

/** What their emails add to the headline is on the page already. */
const headlineOnly = ['responded', 'resolved', 'approval-requested', 'clock-warning', 'escalated'];

/** Loaded on request, because a merged ticket may itself have absorbed others. */
const Merged = ({ no }: { no: string }) => {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const { data, error } = useQuery({ ...ticketQuery(no), enabled: isOpen });
  return (
    <>
      <Button
        size="compact-xs"
        variant="default"
        w="fit-content"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {t('timeline.mergedConversation', { no })}
      </Button>
      {isOpen && error ? <Failed error={error} /> : null}
      {isOpen && data ? <Conversation ticket={data} /> : null}
    </>
  );
};

export const Conversation = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const s = useMessages(automationPages);
  const locale = useLocale();
  const nameOf = useNamesOn(ticket.no);
  const authorOf = useAuthorOf(ticket.no);
  const seesOriginals = useMe().can('inbound.read');
  const { no, requester, context, inbound } = ticket;
  const { data: events, error, refetch } = useQuery(timelineQuery(no));
  const deliveries = useDeliveries(ticket)?.items ?? [];
  if (!events) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;

  const cardOf = (event: TimelineEvent): ReactNode => {
    const { kind, seq, at, visibility, actor } = event;
    const isRequester = kind === 'message-received' || actor.role.startsWith('customer');
    const tone =
      visibility === 'internal' && isMessage(kind) ? 'internal' : isRequester ? 'requester' : 'staff';
    const footer = <DeliveryStates deliveries={isRequester ? [] : deliveriesOf(event, events, deliveries)} />;
    const head = { author: authorOf(event), at, tone, footer } as const;
    if (isMessage(kind)) {
      const channel = messageChannels.find((one) => one === event.data.channel);
      const recorded = channel && {
        author: textIn(event, 'from') || requester.name,
        caption: t('timeline.recordedBy', { channel: t(`channel.${channel}`), name: head.author }),
      };
      const { mentions } = event.data;
      const names = Array.isArray(mentions)
        ? mentions.flatMap((id) => nameOf('people', String(id)) ?? [])
        : [];
      const via = ticketChannels.find((one) => one === event.data.via);
      const caption =
        names.length > 0 ? t('timeline.mentioned', { names: names.join(', ') }) : via && t(`channel.${via}`);
      return (
        <Message
          key={seq}
          {...head}
          caption={caption}
          isUnverified={event.data.unverified === true}
          {...recorded}
        >
          {textIn(event, 'subject') ? <b translate="no">{textIn(event, 'subject')}</b> : null}
          <LinkedText text={textIn(event, 'text')} />
          <Files no={no} files={attachmentsOf(event)} />
          {via === 'email' && seesOriginals ? <Original id={textIn(event, 'inbound')} /> : null}
        </Message>
      );
    }
    if (isAnswer(event))
      return (
        <Message key={seq} {...head} caption={s('answered')}>
          <LinkedText text={textIn(event, 'summary')} />
          <Files no={no} files={attachmentsOf(event)} />
        </Message>
      );
    if (kind === 'merged')
      return (
        <Message key={seq} {...head} caption={t('ticketEvent.merged')}>
          <LinkedText text={`${textIn(event, 'ticket')} ${textIn(event, 'title')}`} />
          <LinkedText text={conflictText(event.data, locale)} />
          <Merged no={textIn(event, 'ticket')} />
        </Message>
      );
    // A fix that was also the first response is shown once.
    if (
      kind === 'responded' &&
      events.some(
        (one) =>
          one.kind === 'fix-proposed' &&
          one.requestId === event.requestId &&
          one.data.summary === event.data.plan,
      )
    )
      return undefined;
    const step = stepOf(t, event, nameOf);
    return (
      step && (
        <Message
          key={seq}
          {...head}
          caption={
            kind === 'accepted' && !isRequester ? t('ticket.enteredByStaff') : t(`ticketEvent.${kind}`)
          }
        >
          <LinkedText text={step.text} />
          <Details rows={step.rows} />
        </Message>
      )
    );
  };
  const textOf = (event: TimelineEvent): string => {
    const lines = eventText(
      isRule(event.actor) ? event : { ...event, actor: { ...event.actor, name: authorOf(event) } },
      ticket,
      locale,
      nameOf,
    ).split('\n');
    return lines.slice(0, headlineOnly.includes(event.kind) ? 1 : undefined).join(' ');
  };

  // Correcting the requester does not change who wrote the first message. A call was written down by staff.
  const corrected = events.flatMap(({ changes }) => changes).find(({ path }) => path === '/requester');
  const isOwnWriting = events[0]?.actor.role.startsWith('customer') && ticket.channel !== 'phone';
  const author: string = isOwnWriting && corrected ? Object(corrected.old).name : requester.name;

  const items: ReactNode[] = [];
  let run: TimelineEvent[] = [];
  for (const event of events.filter(({ kind }) => kind !== 'opened')) {
    const card = cardOf(event);
    if (card) {
      items.push(card);
      run = [];
    } else if (run.push(event) === 1) items.push(<EventLines key={event.seq} events={run} textOf={textOf} />);
  }
  return (
    <ol className={classes.list}>
      <Message
        author={author || t('common.requester')}
        caption={t(`channel.${ticket.channel}`)}
        at={ticket.imported?.openedAt ?? ticket.openedAt}
        tone="requester"
        isUnverified={ticket.unverified}
      >
        <LinkedText text={ticket.description} />
        <Details
          rows={[
            [
              t('ticket.affectedData'),
              context.dataScope &&
                contextMessages(locale)(`value.${ticket.sources.dataScope}`, { value: context.dataScope }),
            ],
          ]}
        />
        <Files no={no} files={ticket.files ?? []} />
        {inbound && ticket.channel === 'email' && seesOriginals ? <Original id={inbound} /> : null}
      </Message>
      {items}
      <OutgoingMessage no={no} events={events} />
    </ol>
  );
};
