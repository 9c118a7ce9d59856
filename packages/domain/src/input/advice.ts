/** What is wrong with a plan, and what to do about it. */
import { localize } from '@perennial/messages/localize';
import { type Message, messageOf, msg, type Text } from '@perennial/messages/message';
import type { Advice } from '@perennial/messages/plain';

export const advice = (problem: Text, remedy?: Message): Advice => ({
  ...messageOf(problem),
  remedy: remedy?.message ?? '',
  ...(remedy && { remedyCode: remedy.messageCode }),
  ...(remedy?.messageParams && { remedyParams: remedy.messageParams }),
});

/** `zh` is a released field of the findings of upgrades. */
export type BilingualAdvice = Advice & { zh: { message: string; remedy: string } };

export const bilingualAdvice = (problem: Message, remedy: Message): BilingualAdvice => ({
  ...advice(problem, remedy),
  zh: { message: localize(problem, 'zh-CN'), remedy: localize(remedy, 'zh-CN') },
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
