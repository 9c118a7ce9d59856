import type { ChangeNotice } from '@perennial/domain/contracts/change-notice/rules';
import type { ViewOf } from '@perennial/service-kit/response';
import type { changeNoticeSchema } from './responses.ts';

export const noticeView = (notice: ChangeNotice): ViewOf<typeof changeNoticeSchema> => ({
  ...notice,
  calledOffAt: notice.calledOff?.at,
});
