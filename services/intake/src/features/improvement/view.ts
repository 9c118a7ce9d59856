import { isoIn } from '@perennial/domain/calendar/iso';
import { isOverdueAt, timeZone } from '@perennial/domain/improvement/overdue';
import type { Improvement } from '@perennial/domain/improvement/rules';

const iso = isoIn(timeZone);

export const improvementView = (improvement: Improvement, now: number) => {
  const { tenant: _, remindedAt: __, openedAt, closedAt, ...shown } = improvement;
  return {
    ...shown,
    openedAt: iso(openedAt),
    ...(closedAt === undefined ? {} : { closedAt: iso(closedAt) }),
    overdue: isOverdueAt(improvement, now),
  };
};
