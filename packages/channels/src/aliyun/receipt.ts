/** The carrier's receipt for an SMS. Aliyun accepts a message before the carrier has seen it. */

import { dayAt } from '@perennial/domain/time/china';
import { z } from 'zod';
import type { AliyunAccount, AliyunApi } from './api.ts';
import { dialled } from './send.ts';

export type SentSms = { to: string; bizId: string; at: number };
export type SmsReceipt = { state: 'pending' | 'delivered' | 'failed'; code: string };

const details = z.object({
  SmsSendDetailDTO: z.array(z.object({ SendStatus: z.number(), ErrCode: z.string().optional() })),
});

const states: Record<number, SmsReceipt['state']> = { 2: 'failed', 3: 'delivered' };

/** @throws DeliveryFailed */
export const smsReceipt = async (
  api: AliyunApi,
  account: AliyunAccount,
  { to, bizId, at }: SentSms,
): Promise<SmsReceipt> => {
  const parameters = {
    PhoneNumber: dialled(to),
    BizId: bizId,
    SendDate: dayAt(at).replaceAll('-', ''),
    PageSize: '1',
    CurrentPage: '1',
  };
  const response = await api(account, { action: 'QuerySendDetails', version: '2017-05-25', parameters });
  const receipt = details.safeParse(response.SmsSendDetailDTOs).data?.SmsSendDetailDTO[0];
  return { state: states[receipt?.SendStatus ?? 0] ?? 'pending', code: receipt?.ErrCode ?? '' };
};
