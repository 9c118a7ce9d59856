import { china2026 } from '@perennial/domain/contracts/calendar/china/2026';
import { calendarOf } from '@perennial/domain/contracts/calendar/holiday-set/resolve';
import { calendarFile } from '@perennial/domain/contracts/calendar/schema';
import { personRow } from '@perennial/domain/customers/register/schema';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { openStore } from '../../../open-store.ts';
import { warnOfHolidayData } from './holiday-data.ts';

const scope: Scope = { tenant: 'north', actor: systemActor, requestId: 'test' };

test('administrators are mailed 60, 30 and 7 days before the data ends and after it, once each', async () => {
  const store = openStore({ uri: freshDatabase() });
  onTestFinished(() => store.close());
  await store.ensureIndexes();
  const file = calendarFile.parse({
    id: 'office',
    name: 'Office',
    tz: 'Asia/Shanghai',
    week: { mon: [['09:00', '18:00']] },
    holidaySets: [{ set: 'cn' }],
  });
  await store.calendars.put(scope, calendarOf(file, 1, [china2026]), { file, reason: undefined });
  const people = ['xu', 'li'].map((id) =>
    personRow.parse({ id, name: id, roles: ['lead'], contacts: { email: `${id}@north.example` } }),
  );
  await store.registers.put(scope, 'people', people, undefined);
  const grant = {
    person: 'xu',
    role: 'administrator',
    from: 0,
    expiresAt: Date.UTC(2100, 0),
    reason: 'test',
  } as const;
  await store.identity.grants.grant(scope, grant);
  const mailedOn = async (date: string): Promise<string[]> => {
    const now = Date.parse(`${date}T08:00+08:00`);
    await warnOfHolidayData({ store, now: () => now });
    const due = await store.deliveries.lease(now, 1_000, 10);
    for (const { id } of due) await store.deliveries.sent(id, now);
    return due.map(({ address, payload }) => `${address} ${payload.subject}`);
  };
  const warning = ['xu@north.example 工作日历 office 的节假日数据将于 2026-12-31 到期'];
  expect(await mailedOn('2026-10-31')).toEqual([]);
  expect(await mailedOn('2026-11-01')).toEqual(warning);
  expect(await mailedOn('2026-11-30')).toEqual([]);
  expect(await mailedOn('2026-12-01')).toEqual(warning);
  expect(await mailedOn('2026-12-24')).toEqual(warning);
  expect(await mailedOn('2026-12-31')).toEqual([]);
  expect(await mailedOn('2027-01-01')).toEqual([expect.stringContaining('已于 2026-12-31 到期')]);
  expect(await mailedOn('2027-02-01')).toEqual([]);
});
