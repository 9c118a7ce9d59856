import { isoIn } from '@perennial/domain/calendar/iso';
import type { ChangeNotice } from '@perennial/domain/change-notice/rules';

const iso = isoIn('Asia/Shanghai');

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
    ...shown
  } = notice;
  return {
    ...shown,
    sentAt: iso(sentAt),
    /** The change begins at no site before. */
    earliestStart: iso(earliestStart),
    acknowledgeBy: iso(acknowledgeBy),
    ...(told ? { told: { ...told, at: iso(told.at) } } : {}),
    ...(acknowledged ? { acknowledged: { ...acknowledged, at: iso(acknowledged.at) } } : {}),
    ...(calledOff ? { calledOffAt: iso(calledOff.at) } : {}),
    ...(escalatedAt === undefined ? {} : { escalatedAt: iso(escalatedAt) }),
  };
};
