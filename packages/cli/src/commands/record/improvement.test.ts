import { improvement } from '@perennial/domain/contracts/improvement/record';
import { reviewBody } from '@perennial/domain/platform/oversight/schema';
import { createBody, updateBody } from '@perennial/domain/platform/record/schema';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { type ApiDouble, apiDouble } from '../../testing/api-double.ts';
import { terminal } from '../../testing/terminal.ts';

let api: ApiDouble;
beforeAll(async () => {
  api = await apiDouble();
});
beforeEach(() => {
  api.seen.length = 0;
});
afterAll(() => api.close());

const perennial = (...argv: string[]) =>
  terminal()('--intake', api.url, '--reporting', api.url, '--key', 'pk_test', '--lang', 'en', ...argv);
const sent = (): unknown => JSON.parse(api.seen[0]?.body ?? '');
const action = {
  no: 'A-1001',
  contract: 'acme-2026',
  what: 'Train them',
  owner: 'ann',
  dueOn: '2026-03-31',
  state: 'open',
};

test('an action is entered and followed with what the API takes', async () => {
  api.reply({ status: 201, body: { ...action, overdue: false } });
  const { out } = await perennial(
    'improvement',
    'add',
    '--contract',
    'acme-2026',
    '--what',
    'Train them',
    '--owner',
    'ann',
    '--due',
    '2026-03-31',
  );
  expect(createBody(improvement).parse(sent())).toMatchObject({ what: 'Train them', dueOn: '2026-03-31' });
  expect(out).toMatch(/Number +A-1001\nState +open\n.*Action +Train them\nOwner +ann\nDue date +2026-03-31/s);
  api.seen.length = 0;
  api.reply({ body: { ...action, state: 'done', overdue: false } });
  await perennial('improvement', 'update', 'A-1001', '--state', 'done', '--reason', 'two days');
  expect(api.seen[0]?.path).toBe('/v1/improvements/A-1001');
  expect(updateBody(improvement).parse(sent())).toEqual({ state: 'done', reason: 'two days' });
});

test('the list marks overdue actions', async () => {
  api.reply({ body: { items: [{ ...action, overdue: true }] } });
  expect((await perennial('improvement', 'list', '--contract', 'acme-2026')).out).toMatch(
    /A-1001 +overdue +acme-2026 +ann +2026-03-31 +Train them/,
  );
  expect(api.seen[0]?.path).toBe('/v1/improvements?contract=acme-2026');
});

test('a drawn ticket is signed for, and the queue says by whom', async () => {
  const of = ['--contract', 'acme-2026', '--period', '2026-Q1'];
  api.reply({ body: { verdict: 'finding' } });
  const { out } = await perennial(
    'report',
    'review',
    'T-1001',
    ...of,
    '--verdict',
    'finding',
    '--note',
    'held without a word',
  );
  expect(reviewBody.parse(sent())).toMatchObject({ ticket: 'T-1001', verdict: 'finding' });
  expect(out).toContain('T-1001 Issue found');
  const marks = [{ kind: 'held', at: 1 }];
  const tickets = [
    { ticket: 'T-1001', marks, review: { by: 'qiu', verdict: 'finding' } },
    { ticket: 'T-2', marks },
  ];
  api.reply({ body: { result: { data: { tickets } } } });
  const queue = await perennial('report', 'oversight', ...of);
  expect(queue.out).toMatch(/T-1001 +Put on hold +Issue found +qiu/);
  expect(queue.out).toMatch(/T-2 +Put on hold +Awaiting review/);
});
