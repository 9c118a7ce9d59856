import { changeStepBodies } from '@perennial/domain/delivery/change/schema';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ApiDouble, apiDouble } from '../../testing/api-double.ts';
import { terminal } from '../../testing/terminal.ts';

let api: ApiDouble;
const cli = terminal();
const perennial = (...argv: string[]) =>
  cli('--intake', api.url, '--key', 'pk_test', '--lang', 'en', ...argv);
beforeAll(async () => {
  api = await apiDouble();
});
afterAll(() => api.close());

const change = {
  no: 'C-1001',
  state: 'approving',
  kind: 'configuration',
  risk: 'normal',
  title: 'Pick what expires first',
  sites: ['acme-shanghai'],
  approval: 'C-1001.change.1',
  modules: [],
  items: [],
  checks: [],
  next: ['withdraw'],
};
const sentBody = () => JSON.parse(api.seen[0]?.body ?? '');

test('open sends what was typed, evidence with its attachments', async () => {
  api.reply({ status: 201, body: change });
  const { code, out } = await perennial(
    'change',
    'open',
    '--kind',
    'configuration',
    '--risk',
    'normal',
    '--title',
    't',
    '--reason',
    'r',
    '--site',
    'acme-shanghai',
    '--site',
    'acme-suzhou',
    '--impact',
    'i',
    '--rollback-plan',
    'b',
    '--evidence',
    'tried at staging | fine | aa bb',
    '--from-type',
    'ticket',
    '--from',
    'T-1001',
  );
  expect(code).toBe(0);
  expect(sentBody()).toEqual({
    kind: 'configuration',
    risk: 'normal',
    title: 't',
    reason: 'r',
    sites: ['acme-shanghai', 'acme-suzhou'],
    impact: 'i',
    rollbackPlan: 'b',
    evidence: [{ what: 'tried at staging', result: 'fine', attachments: ['aa', 'bb'] }],
    source: { type: 'ticket', id: 'T-1001' },
  });
  for (const shown of ['C-1001 Pick what expires first', 'C-1001.change.1', 'withdraw'])
    expect(out).toContain(shown);
});

test('whatever is missing is told at once, before anything is sent', async () => {
  api.reply({});
  const { code, err } = await perennial('change', 'open', '--kind', 'configuration', '--title', 't');
  expect(code).toBe(2);
  for (const flag of ['--risk', '--reason', '--site', '--impact', '--rollback-plan'])
    expect(err).toMatch(new RegExp(`^${flag} .* is required: `, 'm'));
  expect(api.seen).toEqual([]);
});

test.each<[string, string[], object]>([
  ['approve', [], {}],
  ['execute', [], {}],
  [
    'verify',
    ['--check', 'data=pass:counts agree'],
    { checks: [{ kind: 'data', result: 'pass', note: 'counts agree' }] },
  ],
  ['rollback', ['--result', 'equal', '--reason', 'r'], { result: 'equal', reason: 'r' }],
  ['close', [], {}],
  ['repeat', ['--reason', 'r', '--site', 'acme-suzhou'], { reason: 'r', sites: ['acme-suzhou'] }],
  ['withdraw', ['--reason', 'r'], { reason: 'r' }],
  ['assess', ['--result', 'effective', '--note', 'n'], { result: 'effective', note: 'n' }],
])('%s is a step of its own, and the API takes its body', async (name, typed, body) => {
  api.reply({ body: change });
  expect((await perennial('change', name, 'C-1001', ...typed)).code).toBe(0);
  expect(api.seen[0]).toMatchObject({ method: 'POST', path: `/v1/changes/C-1001/${name}` });
  expect(sentBody()).toEqual(body);
  const schema = Object.entries(changeStepBodies).find(([step]) => step === name)?.[1];
  expect(schema?.safeParse(sentBody()).success).toBe(true);
});

test('announce says when it may begin, and a notice is acknowledged by its number', async () => {
  const notice = {
    no: 'N-1001',
    customer: 'acme',
    subject: { type: 'change', id: 'C-1001' },
    title: { zh: '先到期先出', en: 'Pick what expires first' },
    sites: [],
    earliestStart: '2026-01-07T09:00:00.000+08:00',
  };
  api.reply({ body: { items: [notice] } });
  const announced = await perennial('change', 'announce', 'C-1001');
  expect(api.seen[0]).toMatchObject({ method: 'POST', path: '/v1/changes/C-1001/announce' });
  expect(announced.out).toMatch(/N-1001 +acme +C-1001 +2026-01-07/);
  api.reply({
    body: { ...notice, acknowledged: { at: '2026-01-05T10:00:00.000+08:00', note: 'by telephone' } },
  });
  const { out } = await perennial('notice', 'acknowledge', 'N-1001', '--note', 'by telephone');
  expect(api.seen[0]?.path).toBe('/v1/change-notices/N-1001/acknowledge');
  expect(sentBody()).toEqual({ note: 'by telephone' });
  expect(out).toMatch(/Acknowledged +2026-01-05.*by telephone/);
  api.reply({ body: { items: [notice] } });
  await perennial('notice', 'list', '--silent');
  expect(api.seen[0]?.path).toBe('/v1/change-notices?silent=true');
});

test('list is one line for each change', async () => {
  api.reply({ body: { items: [change] } });
  const { out } = await perennial('change', 'list', '--state', 'approving');
  expect(api.seen[0]?.path).toBe('/v1/changes?state=approving');
  expect(out).toMatch(/C-1001 +configuration +normal +approving/);
});
