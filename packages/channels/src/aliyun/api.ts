import { randomUUID } from 'node:crypto';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { GuardedFetch } from '../guarded-fetch.ts';
import { DeliveryFailed, RateLimited } from '../port.ts';
import { accountFailure, jsonOf, request } from '../provider.ts';
import { type AccessKey, type RpcCall, signRpc } from './sign.ts';

export type AliyunAccount = { settings: { apiUrl: string }; credentials: AccessKey };
export type AliyunApi = (
  account: AliyunAccount,
  call: Omit<RpcCall, 'at' | 'nonce'>,
) => Promise<z.infer<typeof result>>;

const result = z.looseObject({
  Code: z.string(),
  BizId: z.string().optional(),
  Message: z.string().default(''),
});

const failureOf = (code: string, message: string): DeliveryFailed => {
  // A signature error quotes the whole request after its first sentence.
  const [first = ''] = message.split(/\. |\n/);
  const reason = msg('sender.aliyun', { code, reason: first.slice(0, 200) });
  // The only limit for one recipient. The daily and monthly limits are quotas of the whole account.
  if (code === 'isv.BUSINESS_LIMIT_CONTROL')
    return new RateLimited(reason, /小时|天级/.test(message) ? 3_600_000 : 60_000);
  if (code === 'isv.MOBILE_NUMBER_ILLEGAL') return new DeliveryFailed(reason, { retryable: false });
  return accountFailure(
    reason,
    /^(isp\.SYSTEM_ERROR|Throttling|ServiceUnavailable|InternalError)/.test(code),
  );
};

/** @throws DeliveryFailed */
export const aliyunApi =
  (fetch: GuardedFetch, now: () => number = Date.now): AliyunApi =>
  async ({ settings, credentials }, call) => {
    const { url, headers } = signRpc(settings.apiUrl, credentials, {
      ...call,
      at: now(),
      nonce: randomUUID(),
    });
    const response = await request(fetch, url, { method: 'POST', headers });
    const { data } = result.safeParse(await jsonOf(response));
    if (!data) throw accountFailure(msg('sender.response', { status: response.status }), true);
    if (data.Code !== 'OK') throw failureOf(data.Code, data.Message);
    return data;
  };
