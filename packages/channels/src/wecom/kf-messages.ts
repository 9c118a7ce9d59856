/** Reads what has arrived in a WeChat customer service account. */

import type { OpenChannel } from '@perennial/domain/channel/schema';
import { english, type Message, msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { WecomApi } from './api.ts';
import { WecomFailed } from './errors.ts';

type Account = OpenChannel<'wecom-kf'>;

export type KfMessage = {
  id: string;
  user: string;
  at: number;
  type: string;
  /** Absent, like `mediaId`, for a type that cannot be shown, such as a mini program. */
  text?: string;
  mediaId?: string;
};

/** A message that `kf/send_msg` had accepted did not arrive. */
export type KfFailure = { user: string; msgid: string; reason: string };

export type KfPage = {
  messages: KfMessage[];
  failures: KfFailure[];
  cursor: string | undefined;
  hasMore: boolean;
};

/** One odd field must not make the whole page unreadable. */
const lenient = <T extends z.ZodType>(schema: T) => schema.optional().catch(undefined);
const text = lenient(z.string());
const media = lenient(z.object({ media_id: z.string() }));

const itemSchema = z.object({
  msgid: z.string(),
  external_userid: text,
  send_time: lenient(z.number()),
  origin: lenient(z.number()),
  msgtype: z.string().catch('unknown'),
  text: lenient(z.object({ content: z.string() })),
  ...{ image: media, voice: media, video: media, file: media },
  link: lenient(z.object({ title: text, url: text })),
  location: lenient(z.object({ name: text, address: text })),
  event: lenient(
    z.object({ event_type: text, external_userid: text, fail_msgid: text, fail_type: lenient(z.number()) }),
  ),
});
type Item = z.infer<typeof itemSchema>;

const pageSchema = z.object({
  next_cursor: text,
  has_more: z.number().default(0),
  msg_list: z.array(itemSchema).default([]),
});

const fromCustomer = 3;
const badToken = 95007;

const failReasons: Record<number, Message> = {
  4: msg('sender.wecom.95002'),
  5: msg('sender.wecom.95013'),
  6: msg('sender.wecom.95001'),
  10: msg('sender.wechat.refused'),
};

const messageOf = (item: Item): KfMessage[] => {
  const { msgid: id, external_userid: user, send_time = 0, msgtype: type } = item;
  if (item.origin !== fromCustomer || !user) return [];
  const words = Object.values(item.text ?? item.link ?? item.location ?? {})
    .filter(Boolean)
    .join('\n');
  const mediaId = (item.image ?? item.file ?? item.voice ?? item.video)?.media_id;
  return [
    { id, user, at: send_time * 1000, type, ...(words && { text: words }), ...(mediaId && { mediaId }) },
  ];
};

const failureOf = ({ event }: Item): KfFailure[] => {
  if (event?.event_type !== 'msg_send_fail') return [];
  const { external_userid: user = '', fail_msgid: msgid = '', fail_type: type = 0 } = event;
  const reason = failReasons[type]?.message ?? `fail_type ${type}`;
  return [{ user, msgid, reason: english('sender.wechat', { reason }) }];
};

/** A page can be empty although `hasMore` is set. `token` comes from a callback, and lifts a tight rate limit. */
export const readKfPage = async (
  api: WecomApi,
  account: Account,
  { cursor, token }: { cursor: string | undefined; token: string | undefined },
): Promise<KfPage> => {
  const body = { open_kfid: account.settings.openKfId, limit: 100, cursor, token };
  try {
    const { msg_list, next_cursor, has_more } = await api.call(account, 'kf/sync_msg', { body }, pageSchema);
    return {
      messages: msg_list.flatMap(messageOf),
      failures: msg_list.flatMap(failureOf),
      cursor: next_cursor || cursor,
      hasMore: has_more !== 0,
    };
  } catch (e) {
    if (token === undefined || !(e instanceof WecomFailed) || e.errcode !== badToken) throw e;
    return readKfPage(api, account, { cursor, token: undefined });
  }
};

const customers = z.object({
  customer_list: z.array(z.object({ external_userid: z.string(), nickname: text })).default([]),
});

/** By user id. At most 100 users. */
export const kfNicknames = async (api: WecomApi, account: Account, users: readonly string[]) => {
  const body = { external_userid_list: [...new Set(users)] };
  const { customer_list } = await api.call(account, 'kf/customer/batchget', { body }, customers);
  return new Map(customer_list.map((one) => [one.external_userid, one.nickname]));
};
