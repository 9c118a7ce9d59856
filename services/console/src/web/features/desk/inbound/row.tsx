import { Badge, Group, Text } from '@mantine/core';
import type { InboundMessage } from '@perennial/client/client';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import {
  IconBrandWechat,
  IconBrowser,
  IconMail,
  IconMessageChatbot,
  IconPhone,
  IconStethoscope,
} from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Instant } from '../../../parts/instant.tsx';
import { useNow } from '../../../parts/now.ts';
import classes from './inbound.module.css';

const icons = {
  'email': IconMail,
  'wecom': IconBrandWechat,
  'phone': IconPhone,
  'portal': IconBrowser,
  'chatbot': IconMessageChatbot,
  'self-diagnosis': IconStethoscope,
};

/** A possible outage waits in the triage inbox although it is on a ticket. */
export const isInReview = ({ triage }: InboundMessage): boolean =>
  triage?.reason === 'maybeOutage' && !triage.handled;

export const useHeadline = (): ((message: InboundMessage) => string) => {
  const s = useMessages(inboundMessages);
  return ({ subject, text, triage, attachments }) =>
    // The subject of a reply does not say what sounded like an outage.
    (triage?.reason === 'maybeOutage' && `${subject ?? ''} ${text}`.trim().slice(0, 200)) ||
    subject ||
    text.trim().split('\n')[0]?.slice(0, 80) ||
    attachments[0]?.name ||
    s(triage?.reason === 'missedCall' ? 'message.callBack' : 'message.empty');
};

const TimeLeft = ({ dueAt }: { dueAt: string }) => {
  const s = useMessages(inboundMessages);
  const left = Date.parse(dueAt) - useNow(15_000);
  const time = useDuration()(Math.ceil(Math.abs(left) / 60_000) * 60_000);
  return (
    <Badge size="sm" variant="light" color={left > 0 ? 'teal' : 'red'} flex="none">
      {s(left > 0 ? 'message.left' : 'message.over', { time })}
    </Badge>
  );
};

export const MessageRow = ({ message, isCurrent }: { message: InboundMessage; isCurrent: boolean }) => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const headlineOf = useHeadline();
  const { id, channel, from, sender, outcome, triage, ticket } = message;
  const Icon = icons[channel];
  const waiting = outcome === 'triage' || isInReview(message) ? triage : undefined;
  return (
    <li>
      <Link
        from="/triage"
        to="."
        search={(old) => ({ ...old, message: id })}
        className={classes.row}
        data-current={isCurrent || undefined}
      >
        <Group gap={6} wrap="nowrap">
          <Icon size={16} stroke={1.75} role="img" aria-label={t(`channel.${channel}`)} />
          <Text span size="sm" fw={500} truncate flex={1} translate="no">
            {sender?.name ?? from.name ?? (from.address || s('message.anonymous'))}
          </Text>
          {waiting ? (
            <TimeLeft dueAt={waiting.dueAt} />
          ) : (
            <Text span size="xs" c="dimmed">
              <Instant at={message.receivedAt} />
            </Text>
          )}
        </Group>
        <Text span size="sm" lineClamp={2} style={{ overflowWrap: 'anywhere' }} translate="no">
          {headlineOf(message)}
        </Text>
        <Group gap={6}>
          {waiting && (message.emergency || message.unsure) ? (
            <Badge size="xs" color="red" variant="light">
              {s(message.emergency ? 'message.emergency' : 'message.unsure')}
            </Badge>
          ) : null}
          <Text span size="xs" c="dimmed">
            {waiting
              ? s(`reason.${waiting.reason}`)
              : [s(`outcome.${outcome ?? 'queued'}`), ticket].filter(Boolean).join(' · ')}
          </Text>
        </Group>
      </Link>
    </li>
  );
};
