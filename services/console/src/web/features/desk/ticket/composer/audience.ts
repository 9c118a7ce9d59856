import type { ConsoleTranslate } from '@perennial/messages/console';
import type { TicketDetail } from '../queries.ts';

const maxNames = 5;

/** Who gets a reply. A phone number alone does not reach the requester. */
export const replyAudience = (
  t: ConsoleTranslate,
  { requester: { name }, replyReaders = [] }: Pick<TicketDetail, 'requester' | 'replyReaders'>,
): string => {
  const names = replyReaders.slice(0, maxNames).join(', ');
  return [
    !replyReaders.includes(name) && t('composer.noAddress', { name: name || t('common.requester') }),
    names && t('composer.replyAudience', { names, more: Math.max(0, replyReaders.length - maxNames) }),
  ]
    .filter(Boolean)
    .join(' ');
};
