import type { delivery as en } from '../../en/errors/delivery.ts';
import type { Translation } from '../../translate.ts';

export const delivery = {
  'delivery.notParked': '只能重发死信（状态为 `parked`）。该投递已发送，或仍在重试。',
  'delivery.notFound': '投递 {id} 不存在。',
} satisfies Translation<typeof en>;
