/** A store whose calendar was written before the 2027 notice was shipped. */

import { china2025 } from '@perennial/domain/contracts/calendar/china/2025';
import { china2026 } from '@perennial/domain/contracts/calendar/china/2026';
import { china2027 } from '@perennial/domain/contracts/calendar/china/2027';
import { calendarOf } from '@perennial/domain/contracts/calendar/holiday-set/resolve';
import { calendarFile } from '@perennial/domain/contracts/calendar/schema';
import { createLogger } from '@perennial/service-kit/logger';
import { releaseDatabases } from '@perennial/testkit/stack/fresh';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { recalculateSlas } from '../../../desk/ticket/actions/recalculate-slas.ts';
import { contractYaml, officeYaml } from '../../../testing/files.ts';
import { reducerFlow } from '../../../testing/reducer-flow.ts';
import { stepJobs } from '../../../testing/step-jobs.ts';
import { aBody } from '../../../testing/tenant.ts';
import { openWorld, type World } from '../../../testing/world.ts';
import { addShippedHolidays } from '../actions/shipped-holidays.ts';

const file = calendarFile.parse(parse(officeYaml()));
const saturday = Date.parse('2026-12-26T10:00:00+08:00');
let world: World;

const deps = () => ({
  store: world.store,
  now: () => world.clock.now,
  logger: createLogger('test', 'silent'),
});
const get = async (path: string) => (await world.as('lead', 'GET', path)).json;
const open = async (over: object): Promise<string> =>
  (await world.as('lead', 'POST', '/v1/tickets', { body: aBody(over) })).json.no;
const finishRuns = async (): Promise<void> => {
  const flow = reducerFlow(world.store, () => world.clock.now);
  for (let turn = 0; turn < 6; turn += 1) {
    await stepJobs('sla-recalculation', deps(), (job) =>
      recalculateSlas(
        { ...deps(), command: (workflowId, envelope) => flow.answer({ workflowId, envelope }) },
        job,
      ),
    );
    world.clock.now += 1_000;
  }
};

afterEach(releaseDatabases);
beforeEach(async () => {
  world = await openWorld();
  world.clock.now = saturday;
  const scope = world.scopeOf('lead');
  const key = { role: 'lead', name: 'lead', expiresAt: saturday + 30 * 86_400_000 } as const;
  world.secrets.lead = (await world.store.keys.create(scope, key)).secret;
  await world.store.calendars.put(scope, calendarOf(file, 1, [china2025, china2026]), {
    file,
    reason: undefined,
  });
  const raw = contractYaml({ p3: '{ workingDays: 5, endOfDay: true }' }).replace('to: 2026', 'to: 2027');
  await world.as('lead', 'POST', '/v1/contracts?reason=renewed', { raw, type: 'application/yaml' });
  world.clock.now += 1_000;
});
afterEach(() => world.close());

test("a provisional due date on New Year's Day moves to 4 January, once, and is listed", async () => {
  const no = await open({ impact: 'user', urgency: 'low' });
  const provisional = {
    dueAt: '2027-01-01T18:00:00.000+08:00',
    provisional: true,
    missingHolidayYears: [2027],
  };
  for (const view of ['', '/explain'])
    expect((await get(`/v1/tickets/${no}${view}`)).clocks).toMatchObject([provisional]);
  expect((await get('/v1/calendars')).items).toMatchObject([
    { holidayData: { daysLeft: 5, expiring: true } },
  ]);

  await Promise.all([addShippedHolidays(deps()), addShippedHolidays(deps())]);
  await finishRuns();
  await addShippedHolidays(deps());

  const { clocks } = await get(`/v1/tickets/${no}`);
  expect(clocks).toMatchObject([{ dueAt: '2027-01-04T18:00:00.000+08:00' }]);
  expect(clocks[0]).not.toHaveProperty('provisional');
  expect((await get('/v1/calendars/cn-office/impact')).items).toMatchObject([
    { ticket: no, oldDueAt: provisional.dueAt, newDueAt: '2027-01-04T18:00:00.000+08:00', state: 'done' },
  ]);
  expect((await get('/v1/calendars')).items).toMatchObject([
    { version: 2, holidayData: { endsOn: '2027-12-31', expiring: false } },
  ]);
});

test('a due date that the new holidays do not move stops being provisional and is not listed', async () => {
  world.clock.now = Date.parse('2027-01-05T10:00:00+08:00');
  const no = await open({ impact: 'module', urgency: 'high' });
  const dueAt = '2027-01-05T14:00:00.000+08:00';
  expect((await get(`/v1/tickets/${no}`)).clocks).toMatchObject([{ dueAt, provisional: true }]);
  await addShippedHolidays(deps());
  await finishRuns();
  const { clocks } = await get(`/v1/tickets/${no}`);
  expect(clocks).toMatchObject([{ dueAt }]);
  expect(clocks[0]).not.toHaveProperty('provisional');
  expect(await get('/v1/calendars/cn-office/impact')).toMatchObject({ items: [], totals: { tickets: 0 } });
});

test("a vendor's own 2027 notice stays, also when its calendar is applied again", async () => {
  const holidays = {
    ...china2027,
    holidays: [{ date: '2027-03-03', name: 'Own', nameZh: '自定' }],
    makeUpDays: [],
  };
  const calendar = calendarOf(file, 2, [china2025, china2026, holidays]);
  const scope = world.scopeOf('lead');
  await world.store.runs.amend(scope, {
    holidays: [holidays],
    calendar: { calendar, file },
    contracts: [],
    reason: 'own',
  });
  await addShippedHolidays(deps());
  await world.as('lead', 'POST', '/v1/calendars?reason=again', {
    raw: officeYaml(),
    type: 'application/yaml',
  });
  expect(await world.store.calendars.get(scope, file.id)).toEqual(calendar);
});
