import { attachmentsOf } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { ChatTranslate } from '@perennial/messages/desk/chat';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';

export type AgentReply = { id: string; at: number; text: string; name?: string | undefined };

const textOf = (no: string, event: TicketEvent, t: ChatTranslate): string | undefined => {
  const { kind, data } = event;
  const names = attachmentsOf(event)
    .map(({ name }) => name)
    .join(', ');
  const withFiles = (text: unknown): string => `${text}\n${names && t('files', { names })}`.trim();
  switch (kind) {
    case 'update-posted':
      return withFiles(data.text);
    case 'responded':
      return String(data.plan);
    case 'workaround-applied':
      return t('workaround', { text: String(data.what) });
    case 'held':
      return data.on === 'customer' ? t('waitsForYou', { no }) : undefined;
    case 'resolved':
      return t('resolved', { no, text: withFiles(data.summary) });
    case 'cancelled':
      return t('cancelled', { no });
    default:
      return undefined;
  }
};

/** The staff's public replies on a ticket, oldest first. */
export const agentReplies = async (
  { tickets }: Pick<Store, 'tickets'>,
  scope: Scope,
  no: string,
  t: ChatTranslate,
): Promise<AgentReply[]> =>
  (await everyItem((page) => tickets.timeline(scope, no, page))).flatMap((event) => {
    const text = event.visibility === 'public' ? textOf(no, event, t) : undefined;
    const { kind, name } = event.actor;
    return text
      ? [{ id: `${no}/${event.seq}`, at: event.at, text, name: kind === 'person' ? name : undefined }]
      : [];
  });
