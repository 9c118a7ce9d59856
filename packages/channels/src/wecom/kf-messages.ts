/** Reads what has arrived in a WeChat customer service account. */

import { unescape as percentDecode } from 'node:querystring';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { type Message, msg, type Text } from '@perennial/messages/message';
import { z } from 'zod';
import type { WecomApi } from './api.ts';
import { WecomFailed } from './errors.ts';
import { type KfContent, kfContent, lenient } from './kf-content.ts';

type Account = OpenChannel<'wecom-kf'>;

export type KfMessage = KfContent & {
  id: string;
  user: string;
  at: number;
  /** A forwarded chat history, as WeCom delivered it. */
  history?: unknown;
};

/** The customer withdrew the message `recalled`. */
export type KfRecall = { id: string; user: string; recalled: string };

/** A message that `kf/send_msg` had accepted did not arrive. */
export type KfFailure = { user: string; msgid: string; reason: Text };

export type KfPage = {
  messages: KfMessage[];
  failures: KfFailure[];
  recalls: KfRecall[];
  cursor: string | undefined;
  hasMore: boolean;
};

const text = lenient(z.string());

const itemSchema = z.looseObject({
  msgid: z.string(),
  external_userid: text,
  send_time: lenient(z.number()),
  origin: lenient(z.number()),
  event: lenient(
    z.object({
      event_type: text,
      external_userid: text,
      recall_msgid: text,
      fail_msgid: text,
      fail_type: lenient(z.number()),
    }),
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
  const { msgid: id, external_userid: user, send_time = 0 } = item;
  if (item.origin !== fromCustomer || !user) return [];
  return [{ id, user, at: send_time * 1000, history: item.merged_msg, ...kfContent(item) }];
};

const recallOf = ({ msgid: id, event }: Item): KfRecall[] =>
  event?.event_type === 'user_recall_msg' && event.external_userid && event.recall_msgid
    ? [{ id, user: event.external_userid, recalled: event.recall_msgid }]
    : [];

const failureOf = ({ event }: Item): KfFailure[] => {
  if (event?.event_type !== 'msg_send_fail') return [];
  const { external_userid: user = '', fail_msgid: msgid = '', fail_type: type = 0 } = event;
  const reason = failReasons[type] ?? `fail_type ${type}`;
  return [{ user, msgid, reason: msg('sender.wechat', { reason }) }];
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
      recalls: msg_list.flatMap(recallOf),
      cursor: next_cursor || cursor,
      hasMore: has_more !== 0,
    };
  } catch (e) {
    if (token === undefined || !(e instanceof WecomFailed) || e.errcode !== badToken) throw e;
    return readKfPage(api, account, { cursor, token: undefined });
  }
};

const customer = z.object({
  external_userid: z.string(),
  nickname: text,
  enter_session_context: lenient(z.object({ scene_param: text })),
});
const customers = z.object({ customer_list: z.array(customer).default([]) });

/** Anybody can edit the `scene_param` of a link, so it is only a hint for the agent who links the sender. */
const nameOf = ({ nickname, enter_session_context: context }: z.infer<typeof customer>): string =>
  [nickname, context?.scene_param && `(${percentDecode(context.scene_param)})`].filter(Boolean).join(' ');

/** By user id, each with the `scene_param` of the link that the user followed. At most 100 users. */
export const kfNicknames = async (api: WecomApi, account: Account, users: readonly string[]) => {
  const body = { external_userid_list: [...new Set(users)], need_enter_session_context: 1 };
  const { customer_list } = await api.call(account, 'kf/customer/batchget', { body }, customers);
  return new Map(customer_list.map((one) => [one.external_userid, nameOf(one)]));
};
