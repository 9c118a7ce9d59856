import { isoIn } from '@perennial/domain/calendar/iso';
import { stepsFrom } from '@perennial/domain/change/machine';
import type { ChangeRecord } from '@perennial/domain/change/rules';
import type { PostedChangeStep } from '@perennial/domain/change/schema';

/** Where the vendor is at home; instants carry their offset. */
const iso = isoIn('Asia/Shanghai');

/** The step behind each route; the others are the approval's to take. */
const posted: Partial<Record<ReturnType<typeof stepsFrom>[number], PostedChangeStep>> = {
  ask: 'approve',
  execute: 'execute',
  verify: 'verify',
  rollback: 'rollback',
  close: 'close',
  withdraw: 'withdraw',
  assess: 'assess',
};

const given = (name: string, at: number | undefined) => (at === undefined ? {} : { [name]: iso(at) });

export const changeView = (record: ChangeRecord) => {
  const { tenant: _, openedAt, updatedAt, executedAt, endedAt, rollback, effectiveness, ...shown } = record;
  return {
    ...shown,
    openedAt: iso(openedAt),
    updatedAt: iso(updatedAt),
    ...given('executedAt', executedAt),
    ...given('endedAt', endedAt),
    ...(rollback ? { rollback: { ...rollback, at: iso(rollback.at) } } : {}),
    ...(effectiveness
      ? {
          effectiveness: {
            ...effectiveness,
            dueAt: iso(effectiveness.dueAt),
            ...given('at', effectiveness.at),
          },
        }
      : {}),
    next: [
      ...stepsFrom(record.state).flatMap((name) => posted[name] ?? []),
      ...(record.repeatable && record.state === 'closed' ? ['repeat'] : []),
    ]
      // The others an upgrade takes itself.
      .filter((name) => record.kind !== 'upgrade' || name === 'assess'),
  };
};
