import type { NoticePromiseOf } from '../../change-notice/rules.ts';
import { targetOf } from '../duration/target.ts';
import { hoursOf } from '../hours/normalize.ts';
import type { HoursRef } from '../rules.ts';
import type { ChangeNoticeFile } from './schema.ts';

export const changeNoticeOf = ({ hours, ...targets }: ChangeNoticeFile): NoticePromiseOf<HoursRef> => ({
  ...(hours === undefined ? {} : { hours: hoursOf(hours) }),
  ...Object.fromEntries(
    Object.entries(targets).flatMap(([name, target]) =>
      target === undefined ? [] : [[name, targetOf(target)]],
    ),
  ),
});
