/** Turns a raw mail into an inbound message, and stores its files. The same for IMAP and for gateways. */

import { forwardedIn } from '@perennial/channels/email/forward';
import { type Mail, readEnvelope, readMail } from '@perennial/channels/email/read';
import { receiptTime } from '@perennial/channels/email/received';
import { release } from '@perennial/channels/email/release';
import { tokenIn } from '@perennial/channels/email/trace';
import { isVerified, type ResolveTxt } from '@perennial/channels/email/verify';
import { type InboundDraft, originalMailName } from '@perennial/domain/desk/inbound/rules';
import { type MessageAttachment, maxAttachments } from '@perennial/domain/desk/ticket/message/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Logger } from '@perennial/service-kit/logger';
import type { MasterKey } from '@perennial/store/platform/master-key/ring';
import type { MailChannel } from '../../../platform/personal-link/mailboxes.ts';
import type { Store } from '../../../store.ts';
import { storeFile } from '../../inbound/actions/store-file.ts';
import { withoutConfirmationCode } from './hide-code.ts';
import { bouncedDelivery, maxCopies, staffReplyOf, threadOf } from './trace.ts';

export type MailDeps = {
  store: Pick<Store, 'attachments' | 'deliveries' | 'senders'>;
  logger: Logger;
  /** Reply tokens are signed with it. */
  master?: MasterKey | undefined;
  /** For DKIM keys. Without it, no signature can be verified. */
  resolveTxt?: ResolveTxt | undefined;
};

export type Arrival = {
  tenant: string;
  /** Absent for an agent's API key. */
  channel?: MailChannel | undefined;
  /** All of the vendor's support addresses. */
  own: readonly string[];
  raw: Uint8Array;
  receivedAt: number;
  /** Set if `raw` is only the start of the mail. */
  fault?: InboundDraft['fault'];
};

const domainOf = (address: string): string => address.slice(address.lastIndexOf('@'));

/** Never an address of the vendor, which may be an alias of the mailbox. To counts only if the mailbox is known. */
const copiesOf = ({ from, to, cc, deliveredTo }: Mail, own: readonly string[]): string[] => {
  const knowsMailbox = [...to, ...cc].some((address) => own.includes(address) || tokenIn(address));
  const vendors = own.map(domainOf).filter((domain) => domain !== domainOf(from.address));
  const others = (knowsMailbox ? [...to, ...cc] : cc).filter(
    (address) =>
      ![from.address, ...own, ...deliveredTo].includes(address) &&
      !tokenIn(address) &&
      !vendors.includes(domainOf(address)),
  );
  return [...new Set(others)];
};

/** If there are too many, attached files go before the images in the text, which are often logos. */
const storeFiles = async ({ store }: MailDeps, tenant: string, { files }: Mail) => {
  const attachments: MessageAttachment[] = [];
  const leftOut: string[] = [];
  for (const { name, content } of files.toSorted((a, b) => Number(a.inline) - Number(b.inline))) {
    const bytes = attachments.length < maxAttachments ? content() : undefined;
    const stored = bytes && (await storeFile(store, tenant, { bytes, name }));
    if (bytes) release(bytes);
    if (!stored) leftOut.push(name);
    else if (!attachments.some(({ sha256 }) => sha256 === stored.sha256)) attachments.push(stored);
  }
  return { attachments, leftOut };
};

const read = ({ logger }: MailDeps, { raw, own, tenant }: Arrival): Promise<Mail> =>
  readMail(raw, own).catch((err: unknown) => {
    logger.error({ err, tenant }, 'failed to read a mail; it goes to triage');
    return readEnvelope(raw);
  });

const verify = (
  { logger, resolveTxt = async () => [] }: MailDeps,
  { raw, channel, tenant }: Arrival,
  mail: Mail,
): Promise<boolean> =>
  isVerified(raw, mail, { trustedServers: channel?.settings.trustedServers ?? [], resolveTxt }).catch(
    (err: unknown) => {
      logger.warn({ err, tenant }, 'failed to check the signature of a mail; its sender is unverified');
      return false;
    },
  );

const bounceOf = async (
  deps: MailDeps,
  tenant: string,
  mail: Mail,
): Promise<Pick<InboundDraft, 'bounce'>> => {
  if (!mail.bounce) return {};
  const { returned: _, ...report } = mail.bounce;
  const delivery = await bouncedDelivery(
    { store: deps.store, master: deps.master, tenant },
    mail,
    mail.bounce,
  );
  return { bounce: { ...report, ...(delivery && { delivery }) } };
};

type Unwrapped = Mail & Pick<InboundDraft, 'forwardedBy'>;

/** If a colleague forwarded it, returns the first mail inside it that is not a colleague's. */
const unwrapForward = async (
  { store }: MailDeps,
  { tenant, own }: Arrival,
  mail: Mail,
): Promise<Unwrapped> => {
  const isColleague = async (address: string): Promise<boolean> => {
    const { senders, isStaff } = await store.senders.find(tenant, 'email', address);
    return isStaff || (senders.length === 0 && own.map(domainOf).includes(domainOf(address)));
  };
  const { name, address } = mail.from;
  for await (const { remark, ...original } of forwardedIn(mail)) {
    if (!(await isColleague(address))) break;
    if (original.from.address === '' || (await isColleague(original.from.address))) continue;
    return { ...mail, ...original, oneAuthor: false, forwardedBy: { name: name || address, remark } };
  }
  return mail;
};

/** Safe to repeat. @throws only if the store fails. */
export const draftOfMail = async (deps: MailDeps, arrival: Arrival): Promise<InboundDraft> => {
  const { store, master } = deps;
  const { tenant, channel, own, raw } = arrival;
  const tracing = { store, master, tenant };
  const whole = await read(deps, arrival);
  const masked = withoutConfirmationCode(tenant, whole);
  const received = masked ?? whole;
  // A mailbox states the time of arrival itself.
  const receivedAt =
    channel?.kind === 'email-gateway'
      ? receiptTime(received.headers, channel.settings.trustedServers, arrival.receivedAt)
      : arrival.receivedAt;
  const byStaff = staffReplyOf(tracing, received, own);
  const mail: Unwrapped =
    byStaff.staffReply || received.bounce ? received : await unwrapForward(deps, arrival, received);
  const { from, subject, references, automatic, button, forwardedBy } = mail;
  const fault = arrival.fault ?? (mail.unreadable ? 'unreadable' : undefined);
  const isRequest = automatic !== 'loop' && !mail.bounce;
  const [verified, { attachments, leftOut }, original] = await Promise.all([
    isRequest && verify(deps, arrival, mail),
    storeFiles(deps, tenant, isRequest && !arrival.fault ? mail : { ...mail, files: [] }),
    !masked && storeFile(store, tenant, { bytes: raw, name: originalMailName }),
  ]);
  const t = mailMessages(/\p{sc=Han}/u.test(subject + mail.text) ? 'zh-CN' : 'en');
  const notes = [
    ...mail.unopened
      .slice(0, maxAttachments)
      .map(({ name, reason }) => t(`email.unopened.${reason}`, { name: oneLine(name, 100) })),
    mail.isCut && t('inbound.shortened'),
    leftOut.length > 0 && t('email.filesLeftOut', { names: oneLine(leftOut.join(', '), 500) }),
    arrival.fault && t('email.stillInMailbox', { address: channel?.settings.address ?? '' }),
  ];
  const thread = threadOf(tracing, mail);
  const cc = copiesOf(mail, own);
  return {
    channel: 'email',
    ...(channel && { source: channel.id }),
    externalId: mail.id,
    receivedAt,
    from: { address: from.address, ...(from.name && { name: from.name }), verified },
    subject,
    text: [mail.text, ...notes].filter(Boolean).join('\n\n'),
    attachments,
    ...(forwardedBy && { forwardedBy }),
    ...(original && { original }),
    ...(cc.length > 0 && { cc: cc.slice(0, maxCopies) }),
    ...(cc.length > maxCopies && { moreCc: cc.length - maxCopies }),
    ...(thread && { thread }),
    ...byStaff,
    ...(references.length > 0 && { references }),
    ...(automatic && { automatic }),
    ...(button && { button }),
    ...(fault && { fault }),
    ...(await bounceOf(deps, tenant, mail)),
  };
};
