/** Refuses a change without a reason. Decided where the change is made: only there it is known that it is one. */

import { type Message, msg } from '@perennial/messages/message';
import { type DomainError, invalidField } from '../../errors.ts';

export const sayWhy = msg('reason.how');

/** `why` says what the request would replace or remove. */
export const reasonWanted = (why: Message): DomainError =>
  invalidField('/reason', 'required', msg('reason.needed', { why, how: sayWhy }));

/** The reason itself. @throws DomainError `request.invalid` at `/reason` */
export const requireReason = (reason: string | undefined, why: Message): string => {
  if (reason === undefined || reason.trim() === '') throw reasonWanted(why);
  return reason.trim();
};
