/** The self-built app and the group robot. A handler returns the response's fields, or an error code. */
import { z } from 'zod';
import { isOver } from '../fake-server.ts';
import { corp } from './callbacks.ts';

export type Handler = (body: unknown, query: URLSearchParams) => object | number;

const bytes = (max: number) =>
  z
    .string()
    .min(1)
    .refine((text) => Buffer.byteLength(text) <= max);
const characters = (max: number) => z.string().refine((text) => [...text].length <= max);

export const textBody = { msgtype: z.literal('text'), text: z.strictObject({ content: bytes(2048) }) };

const button = { text: characters(11), style: z.int().min(1).max(4) };
const card = z.strictObject({
  card_type: z.literal('button_interaction'),
  task_id: bytes(128).regex(/^[\w@-]+$/),
  main_title: z.strictObject({ title: characters(36) }),
  sub_title_text: characters(160),
  button_list: z
    .array(
      z.union([
        z.strictObject({ ...button, type: z.literal(0), key: bytes(1024) }),
        z.strictObject({ ...button, type: z.literal(1), url: z.url() }),
      ]),
    )
    .min(1)
    .max(6),
});

const head = { touser: z.string(), agentid: z.int(), enable_duplicate_check: z.literal([0, 1]).optional() };
const appMessage = z.union([
  z.strictObject({ ...head, ...textBody }),
  z.strictObject({ ...head, msgtype: z.literal('template_card'), template_card: card }),
]);

/** `key` and `url` are those of a card's buttons. */
export type AppMessage = {
  to: string;
  text: string;
  key?: string | undefined;
  url?: string | undefined;
  at: number;
};

export const fakeApp = (now: () => number) => {
  /** In lower case. */
  const members = new Set<string>();
  const messages: AppMessage[] = [];
  /** Accepted, but over a member's limit: WeCom drops these without an error. */
  const dropped: AppMessage[] = [];
  const robot: { text: string; at: number }[] = [];
  const [requests, tasks] = [new Map<string, number>(), new Set<string>()];
  const codes = new Map<string, { user: string; at: number }>();

  const send: Handler = (given) => {
    const { data } = appMessage.safeParse(given);
    if (!data) return 40058;
    if (data.agentid !== corp.agentId) return 40056;
    const to = data.touser.toLowerCase();
    if (!members.has(to)) return 81013;
    const request = JSON.stringify(given);
    if (data.enable_duplicate_check && now() < (requests.get(request) ?? 0)) return {};
    requests.set(request, now() + 1_800_000);
    const message: AppMessage = { to, text: data.msgtype === 'text' ? data.text.content : '', at: now() };
    if (data.msgtype === 'template_card') {
      const { task_id, main_title, sub_title_text, button_list } = data.template_card;
      if (tasks.has(task_id)) return 42014;
      tasks.add(task_id);
      message.text = `${main_title.title}\n${sub_title_text}`;
      message.key = button_list.find((one) => one.type === 0)?.key;
      message.url = button_list.find((one) => one.type === 1)?.url;
    }
    const earlier = messages.filter((one) => one.to === to);
    (isOver(earlier, now(), [
      [30, 60],
      [1000, 3600],
    ])
      ? dropped
      : messages
    ).push(message);
    return {};
  };

  const sendByRobot: Handler = (given, query) => {
    const { data } = z.strictObject(textBody).safeParse(given);
    if (query.get('key') !== corp.robotKey) return 93000;
    if (!data) return 40058;
    if (isOver(robot, now(), [[20, 60]])) return 45009;
    robot.push({ text: data.text.content, at: now() });
    return {};
  };

  /** A code works once, for five minutes. */
  const userInfo: Handler = (_, query) => {
    const code = query.get('code') ?? '';
    const found = codes.get(code);
    codes.delete(code);
    if (!found || now() - found.at > 300_000) return 40029;
    return members.has(found.user.toLowerCase()) ? { userid: found.user } : { openid: found.user };
  };

  /** Where WeCom sends the browser of `user` when it opens the authorisation URL. */
  const authorize = (url: string, user: string): string => {
    const { searchParams, hash } = new URL(url);
    const { appid, agentid, scope, redirect_uri, state = '' } = Object.fromEntries(searchParams);
    if (
      appid !== corp.corpId ||
      agentid !== String(corp.agentId) ||
      scope !== 'snsapi_base' ||
      hash !== '#wechat_redirect' ||
      !/^[a-z\d]{0,128}$/i.test(state)
    )
      throw new Error(`WeCom would refuse ${url}`);
    const code = crypto.randomUUID();
    codes.set(code, { user, at: now() });
    return `${redirect_uri}?${new URLSearchParams({ code, state })}`;
  };

  const handlers: Record<string, Handler> = {
    'message/send': send,
    'webhook/send': sendByRobot,
    'auth/getuserinfo': userInfo,
    'agent/get': (_, query) =>
      query.get('agentid') === String(corp.agentId) ? { name: '常年', close: 0 } : 40056,
  };
  return { handlers, members, messages, dropped, robot, authorize };
};
