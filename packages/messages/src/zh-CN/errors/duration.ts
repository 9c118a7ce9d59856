import type { duration as en } from '../../en/errors/duration.ts';
import type { Translation } from '../../translate.ts';

export const duration = {
  'duration.inHours': '请以小时表示天数，例如 24h。',
  'duration.msOrText': '请填写毫秒数，或 90m 这样的时长。',
  'duration.positive': '时长必须大于 0，例如 4h、90m 或 30s。',
  'duration.wholeNumbers': '请使用整数的小时、分钟或秒，例如 4h、90m、1h30m 或 30s。',
  'duration.tooLong': '时长不能超过十年。',
  'duration.unitRequired': '请填写带单位的时长，例如 4h、90m 或 30s。',
  'duration.daysAmbiguous': '按工作时间计请写 24h，按工作日计请使用 `workingDays: 1`。',
  'duration.target':
    '请填写带单位的工作时长（4h、90m、30s），或包含 `workingDays`（可加 `endOfDay`）的对象。',
} satisfies Translation<typeof en>;
