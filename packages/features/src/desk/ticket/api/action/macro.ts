/** A macro is a saved reply with actions. They are ordinary commands of the caller. */

import { commaSeparated } from '@perennial/domain/desk/saved-reply/fill';
import type { savedReply } from '@perennial/domain/desk/saved-reply/record';
import type { ReplyBody } from '@perennial/domain/desk/ticket/action';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { listLimits } from '@perennial/domain/desk/ticket/rules';
import { tag } from '@perennial/domain/desk/ticket/schema';
import { invalidField } from '@perennial/domain/errors';
import type { RecordOf } from '@perennial/domain/platform/record/define';
import type { Scope } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import { z } from 'zod';
import type { Store } from '../../../../store.ts';
import { type Posted, postedOf } from '../posted.ts';
import { replyCommands } from './commands.ts';

export type SavedReply = RecordOf<typeof savedReply>;

const outcomes = { answer: 'resolve', hold: 'wait' } as const;

export const findSavedReply = async (store: Store, scope: Scope, no: string): Promise<SavedReply> => {
  const reply = await store.savedReplies.get(scope, no);
  if (reply?.state !== 'active')
    throw invalidField('/reply', 'unknown', msg('ticket.replyUnavailable', { no }));
  return reply;
};

export const macroCommands = (
  ticket: TicketRecord,
  { title, tags, assignee, action }: SavedReply,
  reply: ReplyBody,
  locale: Locale,
): Posted[] => {
  const { data: add } = z.array(tag).safeParse(commaSeparated(tags));
  if (!add || new Set([...add, ...(ticket.tags ?? [])]).size > listLimits.tags)
    throw invalidField('/reply', 'tags', msg('ticket.replyTags', { title, max: listLimits.tags }));

  const outcome = reply.outcome ?? (action && outcomes[action]);
  const commands = replyCommands(ticket, { ...reply, outcome }, locale);
  // An answer resolves a P2 only as a question, and the change of type goes to QA review.
  if (outcome === 'resolve' && ticket.type === 'incident' && ticket.state === 'new' && ticket.level === 'P2')
    commands.unshift(
      postedOf('retype', { type: 'question', reason: mailMessages(locale)('ticket.answeredDirectly') }),
    );
  if (add.length > 0) commands.push(postedOf('tag', { add }));
  if (assignee && assignee !== ticket.assignee) commands.push(postedOf('assign', { assignee }));
  return commands;
};
