/** Turns what a WeChat user sent into the content of inbound messages. */
import { DeliveryFailed } from '@perennial/channels/port';
import type { WecomApi } from '@perennial/channels/wecom/api';
import type { KfMedia } from '@perennial/channels/wecom/kf-content';
import type { KfMessage, KfRecall } from '@perennial/channels/wecom/kf-messages';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { type MessageAttachment, maxAttachments } from '@perennial/domain/desk/ticket/message/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { UseCaseDeps } from '../../../deps.ts';
import { storeFile } from '../../inbound/actions/store-file.ts';

export type KfDeps = Pick<UseCaseDeps, 'store' | 'now' | 'logger'> & { api: WecomApi };

type Account = OpenChannel<'wecom-kf'>;

const extensions: Record<string, string> = { image: '.jpg', voice: '.amr', video: '.mp4' };

/** Leaves room for the history itself. */
const maxMedia = maxAttachments - 1;
/** The chat shortens long texts, so a longer history is attached too. */
const longHistory = 2_000;

const messagesFor = (text: string) => mailMessages(/^\P{sc=Han}+$/u.test(text) ? 'en' : 'zh-CN');

/** Returns the stored file, or the text that takes its place. */
const fetchFile = async (
  { store, api, logger }: KfDeps,
  account: Account,
  { type, mediaId }: KfMedia,
  mayRetry: boolean,
): Promise<MessageAttachment | string> => {
  try {
    const { bytes, name = `${type}${extensions[type] ?? ''}` } = await api.media(account, mediaId);
    return (await storeFile(store, account.tenant, { bytes, name })) ?? `[${type}] ${name}`;
  } catch (e) {
    if (!(e instanceof DeliveryFailed) || (e.retryable && mayRetry)) throw e;
    logger.warn({ media: mediaId, error: e.message }, 'failed to fetch a file from WeCom');
    return `[${type}]`;
  }
};

/** A message with a part that cannot be read waits for a person, with everything that could be read. */
export const contentOf = async (
  deps: KfDeps,
  account: Account,
  { text, media, history, isComplete }: KfMessage,
  mayRetry: boolean,
): Promise<Pick<InboundDraft, 'text' | 'attachments' | 'fault'>> => {
  const attachments: MessageAttachment[] = [];
  const missing: string[] = [];
  for (const one of media.slice(0, maxMedia)) {
    const file = await fetchFile(deps, account, one, mayRetry);
    if (typeof file === 'string') missing.push(file);
    else if (!attachments.some(({ sha256 }) => sha256 === file.sha256)) attachments.push(file);
  }
  const attach = async (name: string, content: string): Promise<void> => {
    const file = await storeFile(deps.store, account.tenant, { name, bytes: Buffer.from(content) });
    if (file) attachments.push(file);
  };
  if (isComplete && missing.length === 0 && media.length <= maxMedia) {
    if (history && text.length > longHistory) await attach('chat-history.txt', text);
    return { text, attachments };
  }
  if (history) await attach('chat-history.json', JSON.stringify(history, null, 2));
  const note = history ? messagesFor(text)('wecom.historyIncomplete') : '';
  return { text: [text, note, ...missing].filter(Boolean).join('\n'), attachments, fault: 'unreadable' };
};

/** The recalled message may have been acted on, so it stays and goes to triage. `unsaved` are the drafts of this page. */
export const recallDraft = async (
  { store, now }: KfDeps,
  account: Account,
  { id, user, recalled }: KfRecall,
  unsaved: readonly InboundDraft[],
): Promise<InboundDraft> => {
  const key: InboundDraft = {
    channel: 'wecom',
    source: account.id,
    externalId: recalled,
    receivedAt: now(),
    from: { address: user, verified: true },
    text: '',
    attachments: [],
  };
  const { from, text, attachments } =
    unsaved.find(({ externalId }) => externalId === recalled) ??
    (await store.inbound.find(account.tenant, key)) ??
    key;
  const quoted = text || attachments.map(({ name }) => name).join(', ');
  return {
    ...key,
    externalId: id,
    from,
    text: messagesFor(text)('wecom.recalled'),
    // Not in the text, where a recalled outage report would page again.
    ...(quoted && { quoted }),
    intent: { kind: 'triage', reason: 'unclear' },
  };
};
