/** What was written to or by the customer. Only the fields named here are shown, so no reason of staff is. */

import { attachmentsOf } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { linkMessages } from '@perennial/messages/platform/personal-link';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { namesOf } from '../api/views/names.ts';
import { filesOf } from '../queries/files.ts';
import type { TicketHolder } from './holder.ts';

export const ratings = [5, 4, 3, 2, 1] as const;

export type Entry = {
  author: string;
  at: number;
  caption?: string | undefined;
  text: string;
  files: { sha256: string; name: string }[];
};

const textFields: Partial<Record<TicketEvent['kind'], string[]>> = {
  'update-posted': ['text'],
  'message-received': ['text'],
  'responded': ['plan', 'rollback', 'replacement'],
  'workaround-applied': ['what'],
  'resolved': ['summary'],
};

const textOf = ({ kind, data, actor, reason }: TicketEvent): string => {
  const own =
    actor.kind === 'customer' ? [kind === 'reopened' && reason, kind === 'accepted' && data.note] : [];
  const texts = [...(textFields[kind] ?? []).map((field) => data[field]), ...own];
  return texts.filter((text) => typeof text === 'string').join('\n\n');
};

const entriesOf = async (store: Store, { scope, ticket, locale }: TicketHolder): Promise<Entry[]> => {
  const t = linkMessages(locale);
  const [events, files] = await Promise.all([
    everyItem((page) => store.tickets.timeline(scope, ticket.no, page)),
    filesOf(store, scope, ticket),
  ]);
  const names = await namesOf(
    store,
    scope,
    events.map(({ actor }) => actor.id),
  );
  const captionOf = ({ kind, data, actor }: TicketEvent): string | undefined => {
    if (kind === 'resolved') return t('solution');
    if (kind === 'reopened') return t('reopened');
    if (kind !== 'accepted' || actor.kind !== 'customer') return undefined;
    const rating = ratings.find((one) => one === data.rating);
    return rating ? `${t('state.accepted')} · ${t(`rating.${rating}`)}` : t('state.accepted');
  };
  // A fix that was also the first response is shown once.
  const isRepeated = ({ kind, data }: TicketEvent): boolean =>
    kind === 'responded' && events.some((one) => one.kind === 'resolved' && one.data.summary === data.plan);
  const entries = events
    .filter((event) => !isRepeated(event))
    .map((event): Entry => {
      const { actor, at } = event;
      const author =
        names.get(actor.id) ?? (actor.kind === 'customer' ? (actor.name ?? t('customer')) : t('desk'));
      return { author, at, caption: captionOf(event), text: textOf(event), files: attachmentsOf(event) };
    });
  const opener = events[0]?.actor;
  const description = {
    author: (opener?.kind === 'customer' && opener.name) || ticket.requester.name,
    at: ticket.openedAt,
    text: ticket.description,
    files,
  };
  return [description, ...entries.filter(({ caption, text, files }) => caption || text || files.length > 0)];
};

/** Oldest first, beginning with the description. After a merge or follow-up, it also has the link's own ticket. */
export const conversationOf = async (store: Store, holder: TicketHolder): Promise<Entry[]> => {
  const entries = await entriesOf(store, holder);
  const own = holder.no !== holder.ticket.no && (await store.tickets.get(holder.scope, holder.no));
  if (!own) return entries;
  return [...(await entriesOf(store, { ...holder, ticket: own.record })), ...entries].sort(
    (a, b) => a.at - b.at,
  );
};
