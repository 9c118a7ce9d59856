import { isWriting } from '@perennial/domain/desk/ticket/message/rules';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { type TimelineEvent, useOutgoing } from '../queries.ts';
import { LinkedText } from './linked-text.tsx';
import { Message } from './message.tsx';

/** The user's message, from sending it until the timeline has it. */
export const OutgoingMessage = ({ no, events }: { no: string; events: readonly TimelineEvent[] }) => {
  const t = useT();
  const me = useMe();
  const outgoing = useOutgoing(no);
  if (!outgoing) return null;
  const { text, isNote, at, afterSeq } = outgoing;
  if (events.some((event) => event.seq > afterSeq && event.actor.id === me.id && isWriting(event)))
    return null;
  const side = me.customer === undefined ? 'staff' : 'requester';
  return (
    <Message author={me.name} at={at} tone={isNote ? 'internal' : side} caption={t('composer.sending')}>
      <LinkedText text={text} />
    </Message>
  );
};
