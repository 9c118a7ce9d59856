/** Group robots of WeCom, DingTalk and Feishu. They only send. */
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import type { RobotKind } from '@perennial/domain/platform/notice/channel';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { guardedFetch } from '../guarded-fetch.ts';
import { DeliveryFailed, type Message } from '../port.ts';
import { accountFailure, jsonOf, type ProviderStore, request, withinLimit } from '../provider.ts';
import { wecomApi } from '../wecom/api.ts';
import { splitLink, textMessage } from '../wecom/text.ts';
import { dingtalk } from './dingtalk.ts';
import { feishu } from './feishu.ts';
import type { RobotProtocol } from './protocol.ts';

const protocols = { 'dingtalk-robot': dingtalk, 'feishu-robot': feishu };

const checkResponse = async (protocol: RobotProtocol, response: Response): Promise<void> => {
  const { data } = protocol.response.safeParse(await jsonOf(response));
  const { status } = response;
  if (!data || status === 429 || status >= 500)
    throw accountFailure(msg('sender.response', { status }), true);
  if (data.code === 0) return;
  const fault = protocol.faults[data.code];
  const error = msg('sender.robot', {
    code: String(data.code),
    reason: fault ? msg(`sender.robot.${fault}`) : data.reason.slice(0, 200),
  });
  // Feishu's code 9499 stands for a malformed request too, so only its text shows a rate limit.
  const retryAfterMs =
    protocol.pauseMs[data.code] ?? (/too many request/i.test(data.reason) ? 10_000 : undefined);
  if (retryAfterMs !== undefined)
    throw new DeliveryFailed(error, { retryable: true, retryAfterMs, destination: 'busy' });
  throw fault ? accountFailure(error, false) : new DeliveryFailed(error, { retryable: false });
};

export const robotSender = (store: ProviderStore, allow: readonly string[], now: () => number) => {
  const wecom = wecomApi(allow, now);
  const fetch = guardedFetch({ allow });
  return async (
    robot: OpenChannel<RobotKind>,
    { key, subject, text }: Pick<Message, 'key' | 'subject' | 'text'>,
  ): Promise<void> => {
    const { tenant } = robot;
    const { apiUrl } = robot.settings;
    const given = robot.credentials.key.trim();
    const webhook = URL.parse(given);
    // WeCom's size limit is the smallest, so every group gets the same text.
    const message = textMessage(...splitLink(`${subject}\n${text}`));
    if (robot.kind === 'wecom-robot') {
      const token = webhook?.searchParams.get('key') ?? given;
      await withinLimit(store, { tenant, budget: 'robot', address: token, key }, () =>
        wecom.plain(apiUrl, 'webhook/send', { query: { key: token }, body: message }, z.object({})),
      );
      return;
    }
    const protocol = protocols[robot.kind];
    const token = (webhook && protocol.tokenIn(webhook)) ?? given;
    const secret = robot.credentials.secret?.trim();
    const { url, body } = protocol.requestOf({
      apiUrl,
      token,
      secret,
      text: message.text.content,
      now: now(),
    });
    const headers = { 'Content-Type': 'application/json; charset=utf-8' };
    await withinLimit(store, { tenant, budget: robot.kind, address: token, key }, async () =>
      checkResponse(
        protocol,
        await request(fetch, url, { method: 'POST', headers, body: JSON.stringify(body) }),
      ),
    );
  };
};
