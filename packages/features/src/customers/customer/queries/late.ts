import type { Reading } from '../../../hooks.ts';
import { inboxItems } from '../../inbox/queries/items.ts';
import { byGrade, gradeOf, lateSignal } from '../rules.ts';
import type { Health } from './health.ts';

/** Adds how many items of each customer's open work are overdue. It is read at each request, as the inbox is. */
export const withLateWork = async (reading: Reading, all: readonly Health[], customer?: string) => {
  const late = new Map<string | undefined, number>();
  for (const { work, dueAt = Infinity, action } of await inboxItems(reading, {
    view: 'open',
    days: 0,
    customer,
  }))
    if (dueAt < reading.now && action !== 'attend')
      late.set(work.customer, (late.get(work.customer) ?? 0) + 1);
  return all
    .map((one) => {
      const signals = { ...one.signals, late: lateSignal(late.get(one.id) ?? 0) };
      return { ...one, signals, grade: one.isLost ? one.grade : gradeOf(signals) };
    })
    .sort(byGrade);
};
