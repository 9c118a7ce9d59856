/** Formats a clock's remaining or overdue business time. */

import { useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';

export const useTimeLeft = (): ((clock: {
  remainingMs: number;
  overrunMs?: number | undefined;
}) => string) => {
  const t = useT();
  const duration = useDuration();
  return ({ remainingMs, overrunMs }) =>
    overrunMs === undefined
      ? t('common.left', { time: duration(remainingMs) })
      : t('common.overdue', { time: duration(overrunMs) });
};
