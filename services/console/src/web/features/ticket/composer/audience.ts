import type { ConsoleTranslate } from '@perennial/messages/console';
import type { TicketDetail } from '../queries.ts';

/** Who gets a reply. A phone number alone does not reach the requester. */
export const replyAudience = (
  t: ConsoleTranslate,
  {
    requester: { name, email },
    replyChannel,
    cc = [],
  }: Pick<TicketDetail, 'requester' | 'replyChannel' | 'cc'>,
): string =>
  t(email || replyChannel ? 'composer.replyAudience' : 'composer.noAddress', {
    name: name || t('common.requester'),
    cc: cc.length,
  });
