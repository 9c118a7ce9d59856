/** The group robots of DingTalk and Feishu, with their published signatures, sizes and rates. */
import { createHmac } from 'node:crypto';
import { type FakeRequest, fakeServer, isOver } from './fake-server.ts';

const [token, secret] = ['test-robot-token', 'SEC-test'];
const maxBytes = 20_000;

type Posted = { text: string; at: number; mentionsAll: boolean };

const hmac = (key: string, text: string): string => createHmac('sha256', key).update(text).digest('base64');

export const fakeRobots = async (now: () => number) => {
  const posted: Record<'dingtalk-robot' | 'feishu-robot', Posted[]> = {
    'dingtalk-robot': [],
    'feishu-robot': [],
  };
  const isRecent = (at: number): boolean => Math.abs(now() - at) <= 3_600_000;
  let blockedUntil = 0;

  const dingtalk = ({ url, body }: FakeRequest): number => {
    const { access_token, timestamp, sign } = Object.fromEntries(url.searchParams);
    const { msgtype, text, at } = JSON.parse(body);
    if (access_token !== token) return 400101;
    if (!isRecent(Number(timestamp)) || sign !== hmac(secret, `${timestamp}\n${secret}`)) return 310000;
    if (msgtype !== 'text') return 400105;
    if (Buffer.byteLength(body) > maxBytes) return 460101;
    if (isOver(posted['dingtalk-robot'], now(), [[20, 60]])) blockedUntil = now() + 600_000;
    if (now() < blockedUntil) return 410100;
    posted['dingtalk-robot'].push({ text: text.content, at: now(), mentionsAll: at?.isAtAll === true });
    return 0;
  };

  const feishu = ({ url, body }: FakeRequest): number => {
    const { timestamp, sign, msg_type, content } = JSON.parse(body);
    if (url.pathname !== `/open-apis/bot/v2/hook/${token}`) return 19001;
    if (!isRecent(timestamp * 1000) || sign !== hmac(`${timestamp}\n${secret}`, '')) return 19021;
    if (msg_type !== 'text' || Buffer.byteLength(body) > maxBytes) return 9499;
    if (
      isOver(posted['feishu-robot'], now(), [
        [5, 1],
        [100, 60],
      ])
    )
      return 11232;
    const { text } = content;
    posted['feishu-robot'].push({ text, at: now(), mentionsAll: text.includes('<at user_id="all">') });
    return 0;
  };

  /** Returned first, in place of the usual responses. */
  const nextResponses: Response[] = [];
  const server = await fakeServer(
    (request) =>
      nextResponses.shift() ??
      Response.json(
        request.url.pathname === '/robot/send' ? { errcode: dingtalk(request) } : { code: feishu(request) },
      ),
  );
  const credentials = {
    'dingtalk-robot': { key: `${server.url}/robot/send?access_token=${token}`, secret },
    'feishu-robot': { key: `${server.url}/open-apis/bot/v2/hook/${token}`, secret },
  };
  return { ...server, posted, nextResponses, credentials };
};
