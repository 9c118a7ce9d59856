import { createHmac } from 'node:crypto';
import { minuteMs } from '@perennial/domain/contracts/calendar/dates';
import { z } from 'zod';
import { urlAt } from '../provider.ts';
import type { RobotProtocol } from './protocol.ts';

/** DingTalk blocks a robot for this long once it exceeds its rate. */
const blockedMs = 10 * minuteMs;

export const dingtalk: RobotProtocol = {
  tokenIn: ({ searchParams }) => searchParams.get('access_token') ?? undefined,
  requestOf({ apiUrl, token, secret, text, now }) {
    const timestamp = String(now);
    const sign = secret && createHmac('sha256', secret).update(`${timestamp}\n${secret}`).digest('base64');
    return {
      url: urlAt(apiUrl, '/robot/send', { access_token: token, ...(sign && { timestamp, sign }) }),
      // A text message has no markup, and mentions only those whom `at` names.
      body: { msgtype: 'text', text: { content: text }, at: { isAtAll: false } },
    };
  },
  response: z
    .object({ errcode: z.number(), errmsg: z.string().default('') })
    .transform(({ errcode, errmsg }) => ({ code: errcode, reason: errmsg })),
  pauseMs: { [-1]: 0, 130101: blockedMs, 410100: blockedMs },
  faults: { 300005: 'key', 400013: 'key', 400101: 'key', 400102: 'key', 400106: 'key', 310000: 'security' },
};
