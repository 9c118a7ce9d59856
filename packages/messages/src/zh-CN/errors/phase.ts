import type { phase as en } from '../../en/errors/phase.ts';
import type { Translation } from '../../translate.ts';

export const phase = {
  'phase.bothDurations': '`plannedMs` 和 `workingDays` 只能填写一个。',
  'phase.durationRequired': '请填写时长，例如 `plannedMs: 4h` 或 `workingDays: 2`。',
} satisfies Translation<typeof en>;
