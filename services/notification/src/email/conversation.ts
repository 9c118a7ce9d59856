/** Places a notification in its ticket's mail thread: the customer's side, or that of one member of staff. */

import type { Composed } from '@perennial/channels/email';
import type { StaffGrant } from '@perennial/channels/email/trace';
import type { Message } from '@perennial/channels/port';
import { customerAudiences } from '@perennial/domain/platform/notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { mailMessages } from '@perennial/messages/mail';

export const staffGrantOf = ({ notice, to, takesPublicReply }: Message): StaffGrant | undefined => {
  if (!notice || customerAudiences.has(notice.audience)) return undefined;
  if (notice.audience === 'person' && notice.event !== 'page') return undefined;
  return { address: to, visibility: takesPublicReply ? 'public' : 'internal' };
};

/** The last lines of a mail to staff, which say what its token allows. */
export const replyHint = ({ visibility }: StaffGrant, { readOnly, locale = 'zh-CN' }: Message): string => {
  const t = mailMessages(locale);
  if (readOnly) return t('email.replyIs.held');
  return visibility === 'public'
    ? `${t('email.replyIs.public')}\n${t('email.replyIs.copied')}`
    : t('email.replyIs.internal');
};

const messageId = /^[!-;=?-~]{1,250}@[!-;=?-~]{1,250}$/;

export const customerThreadOf = async (
  store: Pick<Store, 'inbound' | 'tickets' | 'erasures'>,
  scope: Scope,
  no: string,
  { notice, to }: Message,
): Promise<Pick<Composed, 'cc' | 'references'>> => {
  if (!notice || !customerAudiences.has(notice.audience)) return {};
  const [found, mails] = await Promise.all([
    store.tickets.get(scope, no),
    store.inbound.mailsOf(scope.tenant, no),
  ]);
  if (!found) return {};
  const { inbound, requester, cc = [] } = found.record;
  // The acknowledgement may leave before the first mail's outcome is stored.
  const first = inbound && mails.length === 0 ? await store.inbound.get(scope, inbound) : undefined;
  const ids = (first?.channel === 'email' ? [first] : mails.filter(({ sender }) => sender))
    .map(({ externalId }) => externalId)
    .filter((id) => messageId.test(id));
  const readers = [requester.email?.toLowerCase() ?? [], cc].flat();
  const isShared = notice.event !== 'answer' && readers.includes(to.toLowerCase());
  const others = isShared ? readers.filter((one) => one !== to.toLowerCase()) : [];
  const areErased = await Promise.all(others.map((one) => store.erasures.isErasedAddress(scope.tenant, one)));
  return {
    references: [...new Set([...ids.slice(0, 1), ...ids.slice(-1)])],
    cc: others.filter((_, i) => !areErased[i]),
  };
};
