/** WeChat customer service: one account, with the rule of five messages in 48 hours. */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { isOver } from '../fake-server.ts';
import { type Handler, textBody } from './app.ts';
import { type Callback, callbackOf, corp } from './callbacks.ts';

export type Said =
  { text: string } | { file: Uint8Array; name: string; type: 'image' | 'file' } | { raw: object };

const syncBody = z.strictObject({
  open_kfid: z.string(),
  cursor: z.string().optional(),
  token: z.string().optional(),
  limit: z.int().min(1).max(1000),
});
const sendBody = z.strictObject({
  touser: z.string(),
  open_kfid: z.string(),
  msgid: z.string().regex(/^[\w-]{1,32}$/),
  ...textBody,
});

/** Small, so that every test has to follow `has_more`. */
const pageSize = 3;

export const fakeKf = (now: () => number) => {
  /** `undefined` takes up room in a page without appearing in it, as WeCom's filtered messages do. */
  const log: (object | undefined)[] = [];
  const files = new Map<string, { file: Uint8Array; name: string }>();
  const tokens = new Map<string, number>();
  const chats = new Map<string, { at: number; left: number }>();
  /** The `scene_param` of the link that each user followed. */
  const scenes = new Map<string, string>();
  const withoutToken: { at: number }[] = [];
  const sent: { to: string; text: string; msgid: string }[] = [];

  const append = (item: object): Callback => {
    log.push({ msgid: randomUUID(), open_kfid: corp.openKfId, send_time: Math.floor(now() / 1000), ...item });
    const Token = randomUUID();
    tokens.set(Token, now() + 600_000);
    return callbackOf({ MsgType: 'event', Event: 'kf_msg_or_event', Token, OpenKfId: corp.openKfId }, now());
  };

  const contentOf = (said: Said): object => {
    if ('raw' in said) return said.raw;
    if ('text' in said) return { msgtype: 'text', text: { content: said.text } };
    const media_id = randomUUID();
    files.set(media_id, said);
    return { msgtype: said.type, [said.type]: { media_id } };
  };

  const sync: Handler = (given) => {
    const { data } = syncBody.safeParse(given);
    if (!data) return 40058;
    if (data.open_kfid !== corp.openKfId) return 95000;
    if (data.token !== undefined && now() > (tokens.get(data.token) ?? 0)) return 95007;
    if (data.token === undefined) {
      // WeCom publishes no number for this limit.
      if (isOver(withoutToken, now(), [[10, 60]])) return 45009;
      withoutToken.push({ at: now() });
    }
    const from = Number(data.cursor ?? 0);
    const to = Math.min(log.length, from + Math.min(data.limit, pageSize));
    return {
      next_cursor: String(to),
      has_more: to < log.length ? 1 : 0,
      msg_list: log.slice(from, to).filter(Boolean),
    };
  };

  const send: Handler = (given) => {
    const { data } = sendBody.safeParse(given);
    if (!data) return 40058;
    const { touser: to, msgid } = data;
    const chat = chats.get(to);
    if (data.open_kfid !== corp.openKfId) return 95000;
    if (sent.some((one) => one.msgid === msgid)) return 95033;
    if (!chat || now() - chat.at >= 48 * 3_600_000) return 95002;
    if (chat.left === 0) return 95001;
    chat.left -= 1;
    sent.push({ to, text: data.text.content, msgid });
    return { msgid };
  };

  const handlers: Record<string, Handler> = {
    'kf/sync_msg': sync,
    'kf/send_msg': send,
    'kf/account/list': () => ({
      account_list: [{ open_kfid: corp.openKfId, name: '客服', manage_privilege: true }],
    }),
    'kf/customer/batchget': (given) => {
      const users = z
        .object({
          external_userid_list: z.array(z.string()).min(1).max(100),
          need_enter_session_context: z.int().optional(),
        })
        .safeParse(given).data;
      return users
        ? {
            customer_list: users.external_userid_list.map((id) => ({
              external_userid: id,
              nickname: `微信 ${id}`,
              ...(users.need_enter_session_context === 1 && {
                enter_session_context: { scene_param: scenes.get(id) },
              }),
            })),
          }
        : 40058;
    },
    'media/get': (_, query) => {
      const found = files.get(query.get('media_id') ?? '');
      if (!found) return 40007;
      const headers = { 'content-disposition': `attachment; filename="${encodeURIComponent(found.name)}"` };
      return new Response(Buffer.from(found.file), { headers });
    },
  };

  return {
    handlers,
    scenes,
    contentOf,
    sent,
    /** A customer writes. Returns the callback that announces it, for the test to post or to lose. */
    write(user: string, said: Said): Callback {
      chats.set(user, { at: now(), left: 5 });
      return append({ external_userid: user, origin: 3, ...contentOf(said) });
    },
    addEmptyPages: (count: number) => log.push(...Array.from({ length: count * pageSize }, () => undefined)),
    /** Reports that a message which was accepted did not arrive. */
    fail: ({ to, msgid }: { to: string; msgid: string }, fail_type: number): Callback =>
      append({
        origin: 4,
        msgtype: 'event',
        event: { event_type: 'msg_send_fail', external_userid: to, fail_msgid: msgid, fail_type },
      }),
  };
};
