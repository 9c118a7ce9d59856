import { type Message, messageOf, msg, type Text } from '@perennial/messages/message';
import type { Advice } from '@perennial/messages/plain';

export const advice = (problem: Text, remedy?: Message): Advice => ({
  ...messageOf(problem),
  remedy: remedy?.message ?? '',
  ...(remedy && { remedyCode: remedy.messageCode }),
  ...(remedy?.messageParams && { remedyParams: remedy.messageParams }),
});

/** The problem and its remedy as one message. */
export const withRemedy = ({ remedy, remedyCode, remedyParams, ...problem }: Advice): Message =>
  msg('list.sentences', {
    sentences: [
      messageOf(problem),
      {
        message: remedy,
        ...(remedyCode && { messageCode: remedyCode }),
        ...(remedyParams && { messageParams: remedyParams }),
      },
    ],
  });
