import { createHmac } from 'node:crypto';
import { z } from 'zod';
import { urlAt } from '../provider.ts';
import type { RobotProtocol } from './protocol.ts';

/** Feishu renders tags such as `<at>` and `<b>`, and `[text](url)`, even in a text message. */
const inert = (text: string): string => text.replace(/<(?=\s*\/?[a-z])/gi, '＜').replaceAll('](', '] (');

export const feishu: RobotProtocol = {
  tokenIn: ({ pathname }) => pathname.split('/').findLast(Boolean),
  requestOf({ apiUrl, token, secret, text, now }) {
    const timestamp = String(Math.floor(now / 1000));
    // Unlike at DingTalk, this string is the key, and the signed message is empty.
    const sign = secret && createHmac('sha256', `${timestamp}\n${secret}`).digest('base64');
    return {
      url: urlAt(apiUrl, `/open-apis/bot/v2/hook/${encodeURIComponent(token)}`),
      body: { ...(sign && { timestamp, sign }), msg_type: 'text', content: { text: inert(text) } },
    };
  },
  response: z
    .object({ code: z.number(), msg: z.string().default('') })
    .transform(({ code, msg }) => ({ code, reason: msg })),
  pauseMs: { 11232: 10_000 },
  faults: { 19001: 'key', 19021: 'security', 19022: 'security', 19024: 'security' },
};
