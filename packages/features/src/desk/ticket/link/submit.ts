/** Carries out the form of a ticket's link, as the customer. */

import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import { type MessageAttachment, maxAttachments } from '@perennial/domain/desk/ticket/message/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { takesRating } from '@perennial/domain/desk/ticket/satisfaction';
import { DomainError, httpStatus, isRefusal } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { maskLinks } from '@perennial/domain/text/mask-links';
import { withoutControls } from '@perennial/domain/text/rules';
import { linkMessages } from '@perennial/messages/platform/personal-link';
import type { LinkDeps } from '../../../platform/personal-link/holder.ts';
import { reviewWords } from '../../inbound/actions/review.ts';
import { storeFile } from '../../inbound/actions/store-file.ts';
import { giveCommand } from '../actions/give-command.ts';
import { ratings } from './conversation.ts';
import type { TicketHolder } from './holder.ts';

export const actions = ['reply', 'accept', 'rate', 'reopen'] as const;
export type Action = (typeof actions)[number];

export const errorStatus = {
  empty: 422,
  long: 422,
  files: 422,
  tooLarge: 413,
  closedFiles: 422,
  changed: 409,
  unavailable: 503,
} as const;
export type FormError = keyof typeof errorStatus;

export const maxText = 20_000;
/** A longer comment on a confirmation or reopening becomes a message. */
const maxComment = 1_000;

export const readForm = (form: FormData) => {
  const field = (name: string): string => {
    const value = form.get(name);
    return typeof value === 'string' ? value : '';
  };
  const rating = ratings.find((one) => String(one) === field('rating'));
  return {
    action: actions.find((one) => one === (rating ? 'accept' : field('action'))),
    rating,
    text: withoutControls(field('text').replaceAll('\r\n', '\n')).trim(),
    // A file field that was left empty arrives as a file without a name.
    files: form.getAll('files').flatMap((file) => (typeof file !== 'string' && file.name ? [file] : [])),
    /** The ticket's last event when the page was shown. */
    seq: Number(field('seq')),
    /** The time of the solution that the page showed. */
    resolvedAt: Number(field('resolvedAt')),
  };
};
export type Submitted = ReturnType<typeof readForm>;

const commandsOf = (
  { scope: { actor, requestId }, address, locale, ticket }: TicketHolder,
  { action, rating, seq, text: typed }: Submitted,
  attachments: MessageAttachment[],
  receivedAt: number,
): AnyEnvelope[] => {
  const text = maskLinks(typed);
  // The same press on the same page has the same id, which the workflow applies once.
  const id = `link:${textHash(JSON.stringify([address, seq, text, attachments]))}`;
  const head = { id: `${id}/${action}/${rating ?? 0}`, actor, receivedAt, requestId };
  const message: AnyEnvelope = {
    ...head,
    name: 'messages',
    body: { text, ...(attachments.length > 0 && { attachments }) },
  };
  if (action === 'reply') return [message];
  const isRating = action === 'rate' || (action === 'accept' && takesRating(ticket));
  const isLong = attachments.length > 0 || text.length > maxComment;
  const messages = isLong && (action === 'reopen' || !isEnded(ticket.state)) ? [message] : [];
  const comment = messages.length > 0 ? '' : text;
  // A closed ticket takes no message, hence the order.
  return action !== 'reopen'
    ? [
        ...messages,
        {
          ...head,
          name: isRating ? 'rate' : 'accept',
          body: { ...(comment && { note: comment }), ...(rating && { rating }) },
        },
      ]
    : [
        { ...head, name: 'reopen', body: { reason: comment || linkMessages(locale)('notSolved') } },
        ...messages,
      ];
};

/** Returns undefined on success. */
export const submit = async (
  deps: LinkDeps,
  holder: TicketHolder,
  form: Submitted,
): Promise<FormError | undefined> => {
  const { ticket } = holder;
  const { action, text, files, resolvedAt } = form;
  if (!action || (['reply', 'rate'].includes(action) && !text && files.length === 0)) return 'empty';
  if (files.length > 0 && action !== 'reopen' && action !== 'reply' && isEnded(ticket.state))
    return 'closedFiles';
  if (text.length > maxText) return 'long';
  if (files.length > maxAttachments) return 'files';
  if (action !== 'reply' && (ticket.milestones.resolvedAt ?? resolvedAt) !== resolvedAt) return 'changed';
  const attachments: MessageAttachment[] = [];
  for (const file of files) {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const stored = await storeFile(deps.store, ticket.tenant, { bytes, name: file.name });
    if (!stored) return 'files';
    attachments.push(stored);
  }
  try {
    const [first, ...following] = commandsOf(holder, form, attachments, deps.now());
    if (!first) return undefined;
    const after = await giveCommand(deps, ticket, following.length > 0 ? { ...first, following } : first);
    if (action === 'reply' || action === 'reopen')
      await reviewWords(deps, holder.scope, after, { ...first, text: maskLinks(text) });
    return undefined;
  } catch (e) {
    if (e instanceof DomainError && httpStatus[e.code] === 503) return 'unavailable';
    if (isRefusal(e)) return 'changed';
    throw e;
  }
};
