import type { ChangeNotice } from '@perennial/domain/change-notice/rules';
import { chinaTime } from '@perennial/service-kit/to-response';

export const noticeView = (notice: ChangeNotice) => {
  const {
    tenant: _,
    sentAt,
    earliestStart,
    acknowledgeBy,
    told,
    acknowledged,
    escalatedAt,
    calledOff,
    slots,
    ...shown
  } = notice;
  return {
    ...shown,
    sentAt: chinaTime(sentAt),
    /** The change begins at no site before. */
    earliestStart: chinaTime(earliestStart),
    acknowledgeBy: chinaTime(acknowledgeBy),
    ...(slots && { slots: slots.map((slot) => ({ ...slot, startsAt: chinaTime(slot.startsAt) })) }),
    ...(told ? { told: { ...told, at: chinaTime(told.at) } } : {}),
    ...(acknowledged ? { acknowledged: { ...acknowledged, at: chinaTime(acknowledged.at) } } : {}),
    ...(calledOff ? { calledOffAt: chinaTime(calledOff.at) } : {}),
    ...(escalatedAt === undefined ? {} : { escalatedAt: chinaTime(escalatedAt) }),
  };
};
