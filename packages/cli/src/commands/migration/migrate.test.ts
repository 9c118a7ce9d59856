import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { planHash } from '@perennial/domain/delivery/migration/plan/hash';
import { parsePlan } from '@perennial/domain/delivery/migration/plan/read';
import { reportText } from '@perennial/domain/delivery/migration/report/hash';
import { aReport } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { aPlan, fresh, legacy } from '@perennial/domain/delivery/migration/testing/a-migration';
import { textHash } from '@perennial/domain/platform/hash/text';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { type ApiDouble, apiDouble, type Reply } from '../../testing/api-double.ts';
import { aMigration } from '../../testing/runs.ts';
import { terminal } from '../../testing/terminal.ts';

let api: ApiDouble;
const cwd = mkdtempSync(join(tmpdir(), 'migrate-'));
beforeAll(async () => {
  api = await apiDouble();
});
afterAll(async () => {
  rmSync(cwd, { recursive: true });
  await api.close();
});

const perennial = (...argv: string[]) =>
  terminal({ cwd })('--intake', api.url, '--key', 'pk_test', 'migrate', ...argv);
const sent = () => api.seen.map(({ method, path }) => `${method} ${path}`);
const bodyOf = (i = 0) => JSON.parse(api.seen[i]?.body ?? 'null');
const file = (name: string, text: string): string => {
  writeFileSync(join(cwd, name), text);
  return name;
};
const planFile = file('plan.yaml', `# agreed\n${stringify(aPlan())}`);
const run = aMigration({
  no: 'M-1001',
  title: 'Move Acme',
  state: 'running',
  phase: 'load',
  customer: 'acme',
  site: 's',
});
const finding = {
  level: 'error',
  path: '/tables/0/to',
  code: 'unknown',
  line: 12,
  message: 'there is no table itme',
  remedy: 'write item',
};
const warning = { ...finding, level: 'warning', message: 'no index', remedy: 'add one' };

test('a plan saved by Notepad is read by its mark; one whose encoding it does not tell is not guessed at', async () => {
  const text = stringify({ ...aPlan(), name: '库存' });
  writeFileSync(join(cwd, 'marked.yaml'), Buffer.from(`\uFEFF${text}`, 'utf16le'));
  writeFileSync(join(cwd, 'gbk.yaml'), Buffer.concat([Buffer.from('name: '), Buffer.from([0xbf, 0xe2])]));
  expect((await perennial('validate', '--offline', 'marked.yaml')).code).toBe(0);
  expect(await perennial('validate', '--offline', 'gbk.yaml')).toMatchObject({
    code: 2,
    err: expect.stringContaining('gbk.yaml is not UTF-8. Save it as UTF-8'),
  });
});

test('approve finds what waits for this person, also a finding that the run itself does not list', async () => {
  const risk = { no: 'M-1001.risk-ab.1', state: 'pending' };
  api.reply({ body: run }, { body: { items: [risk] } }, { status: 403, body: { code: 'auth.forbidden' } });
  await perennial('approve', 'M-1001');
  expect(sent()).toEqual([
    'GET /v1/migrations/M-1001',
    'GET /v1/approvals?waitingFor=me&subject=migration%2FM-1001',
    'POST /v1/approvals/M-1001.risk-ab.1/challenge',
  ]);
});

test('init looks into both databases and writes a plan that reads back', async () => {
  api.reply({ body: legacy() }, { body: fresh() });
  const of = [
    '--source',
    'secret:ACME_ERP',
    '--target',
    'env:NEW',
    '--site',
    'acme-shanghai',
    '--out',
    'draft.yaml',
  ];
  const { code, out } = await perennial('init', ...of, '--encoding', 'gb18030');
  expect(code).toBe(0);
  expect(sent()).toEqual(Array(2).fill('POST /v1/migrations/introspect'));
  const asked = [bodyOf(0), bodyOf(1)];
  expect(asked).toContainEqual({
    source: { kind: 'postgres', connection: 'secret:ACME_ERP', encoding: 'gb18030' },
  });
  expect(asked).toContainEqual({ target: { kind: 'postgres', connection: 'env:NEW' } });
  expect(new Set(api.seen.map(({ headers }) => headers['idempotency-key'])).size).toBe(2);
  expect(out).toContain('draft.yaml');
  const text = readFileSync(join(cwd, 'draft.yaml'), 'utf8');
  expect(text).toMatch(/^#/m);
  expect(parsePlan(text)).toMatchObject({ plan: { site: 'acme-shanghai' } });
  const again = await perennial('init', ...of);
  expect(again).toMatchObject({ code: 2, err: expect.stringContaining('--replace') });
  expect(readFileSync(join(cwd, 'draft.yaml'), 'utf8')).toBe(text);
});

test('init says where the tables are when the schema has none', async () => {
  api.reply({ body: { ...legacy(), tables: [], elsewhere: ['Old App'] } });
  const { code, err } = await perennial('init', '--source', 'env:OLD', '--target', 'env:NEW');
  expect(code).toBe(2);
  expect(err).toContain('Add --source-schema "Old App"');
  api.reply({ body: { ...legacy(), engine: 'files', tables: [] } });
  const empty = await perennial('init', '--kind', 'files', '--source', 'env:OLD', '--target', 'env:NEW');
  expect(empty.err).toContain('The source folder has no readable files');
});

test('init uploads a local folder, and drafts the plan from the upload', async () => {
  mkdirSync(join(cwd, 'exports'));
  file('exports/items.csv', 'a,b\n1,2\n');
  api.reply(
    { body: { id: 'f', name: 'items.csv' } },
    { body: { ...legacy(), engine: 'files' } },
    { body: fresh() },
  );
  const { out } = await perennial('init', '--source', 'exports', '--target', 'env:NEW', '--json');
  const { source } = JSON.parse(out);
  expect(source).toMatchObject({ kind: 'files', connection: expect.stringMatching(/^upload:/) });
  expect(sent()[0]).toMatch(/^POST \/v1\/migration-uploads/);
  expect(JSON.stringify(api.seen[0])).toContain(source.connection.slice('upload:'.length));
  expect(bodyOf(1).source).toEqual({ kind: 'files', connection: source.connection });
});

test('init pairs tables that are named, and knows only those there are', async () => {
  api.reply({ body: legacy() }, { body: fresh() }, { body: legacy() }, { body: fresh() });
  const [old, ...others] = legacy().tables.map(({ name }) => name);
  const [made] = fresh().tables.map(({ name }) => name);
  const init = (pair: string) =>
    perennial('init', '--source', 'env:OLD', '--target', 'env:NEW', '--pair', pair, '--json');
  expect(JSON.parse((await init(`${others[0]}=${made}`)).out).tables).toContainEqual(
    expect.objectContaining({ from: others[0], to: made }),
  );
  expect(await init(`${old}x=${made}`)).toMatchObject({
    code: 2,
    err: expect.stringContaining(`Did you mean ${old}?`),
  });
});

test('init fills a mapping in with its parameters', async () => {
  api.reply({ body: legacy() }, { body: fresh() }, { body: legacy() }, { body: fresh() });
  const mapping = file('mapping.yaml', `parameters: { year: null }\nplainTables: ["stock_\${year}"]`);
  const init = (...more: string[]) =>
    perennial('init', '--source', 'env:OLD', '--target', 'env:NEW', '--mapping', mapping, ...more);
  expect(parsePlan((await init('--param', 'year=2024')).out)).toMatchObject({
    plan: { tables: [{ from: 'stock_2024' }] },
  });
  expect(await init()).toMatchObject({ code: 1, out: expect.stringMatching(/mapping.yaml:1.*"year"/) });
  expect((await init('--create-target')).code).toBe(2);
});

test('init takes no credential, and does not repeat one', async () => {
  api.reply({ body: legacy() });
  const { code, out, err } = await perennial(
    'init',
    '--source',
    'postgres://u:hunter2@h/d',
    '--target',
    'env:NEW',
  );
  expect(code).toBe(2);
  expect(sent()).toEqual([]);
  expect(out + err).not.toContain('hunter2');
  expect(err).toContain('--source takes secret:NAME');
});

const faulty = () => file('bad.yaml', stringify({ ...aPlan(), sites: 'acme', verify: { level: 'L9' } }));

test('validate tells faults of the text without asking anybody where it is told to, and where nobody answers', async () => {
  for (const argv of [['--offline'], []]) {
    api.reply({ status: 401, body: { code: 'auth.required', status: 401 } });
    const { code, out, err } = await perennial('validate', ...argv, faulty());
    expect(code).toBe(1);
    expect(out).toMatch(/^bad\.yaml:\d+ \/verify\/level /m);
    expect(out).toMatch(/\/sites .*site/);
    expect(err).toContain('2 errors');
  }
  expect(sent()).toEqual(['POST /v1/migrations/check']);
});

test('with faults of the text come those that the databases have against the rest', async () => {
  const errors = [
    { path: '/verify/level', code: 'invalid_value', message: 'use one of L0, L1, L2', line: 70 },
    { path: '/tables/0/to', code: 'not-empty', message: 'holds rows already: empty it', line: 12 },
  ];
  api.reply({ status: 422, body: { code: 'request.invalid', status: 422, errors } });
  const { code, out } = await perennial('validate', faulty());
  expect(code).toBe(1);
  expect(out).toContain('bad.yaml:12 /tables/0/to holds rows already: empty it');
  api.reply({ status: 422, body: { code: 'request.invalid', status: 422, errors } });
  expect(JSON.parse((await perennial('--json', 'validate', faulty())).out)).toMatchObject({ errors });
});

test('validate asks intake for all the rest, prints findings with lines, and fails on errors only', async () => {
  api.reply({ body: { planHash: 'a', summary: {}, findings: [finding, warning] } });
  const bad = await perennial('validate', planFile);
  expect(bad.code).toBe(1);
  expect(api.seen[0]).toMatchObject({
    method: 'POST',
    path: '/v1/migrations/check',
    body: expect.stringContaining('# agreed'),
  });
  expect(api.seen[0]?.headers['content-type']).toBe('application/yaml');
  expect(bad.out).toContain('plan.yaml:12 /tables/0/to error unknown: there is no table itme: write item');
  api.reply({ body: { planHash: 'a', summary: {}, findings: [warning] } });
  expect((await perennial('validate', planFile)).code).toBe(0);
  api.reply({ body: { planHash: 'a', summary: {}, findings: [] } });
  expect((await perennial('--lang', 'zh-CN', 'validate', planFile)).code).toBe(0);
});

test('a plan in JSON goes as the field of a body', async () => {
  api.reply({ body: { findings: [] } });
  await perennial('validate', file('plan.json', JSON.stringify(aPlan())));
  expect(bodyOf()).toEqual({ plan: JSON.stringify(aPlan()) });
  expect((await perennial('validate', '--offline', 'plan.json')).out).toBe('plan.json: No problems found.\n');
});

test('plan shows tables, waves, time and what is lost, and says that nothing was written', async () => {
  const table = {
    name: 'items',
    from: 't_item',
    to: ['item', 'lot'],
    mode: 'upsert',
    rows: 2_000_000,
    estimateMs: 61_000,
    lossy: [{ column: 'item.qty', why: 'six decimals become two' }],
    rules: [{ id: 'trim', action: 'fix', columns: ['name'] }],
  };
  const summary = {
    tables: [table],
    waves: [['units'], ['items']],
    totalMs: 61_000,
    downtime: { ms: 25_000, unknown: ['lots'] },
  };
  api.reply({ body: { findings: [warning], summary } });
  const { code, out } = await perennial('plan', planFile);
  expect(code).toBe(0);
  for (const shown of [
    't_item',
    'item, lot',
    '2,000,000',
    '1 min 1 s',
    'fix trim',
    'six decimals',
    '1: units → 2: items',
  ])
    expect(out.replaceAll(/\s+/g, ' ')).toContain(shown);
  expect(out).toContain('Preview only: nothing was written');
  expect(out).toMatch(/Downtime +about 25 s \+ lots/);
  api.reply({ body: { findings: [], summary } });
  expect((await perennial('validate', planFile)).out).toContain('Downtime: about 25 s + lots');
});

test('start opens a run by its plan and begins it, both under one key; warnings do not go into a pipe', async () => {
  api.reply({ status: 201, body: { no: 'M-1001', findings: [warning] } }, { body: run });
  const { code, out, err } = await perennial('start', planFile);
  expect(code).toBe(0);
  expect(sent()).toEqual(['POST /v1/migrations', 'POST /v1/migrations/M-1001/start']);
  expect(new Set(api.seen.map(({ headers }) => headers['idempotency-key'])).size).toBe(1);
  expect(out).toContain('M-1001');
  expect(err).toContain('warning unknown: no index');
  expect(out).not.toContain('no index');
});

test('start takes a number as well, and leaves the beginning to somebody else where asked', async () => {
  api.reply({ body: run });
  await perennial('start', 'M-1001');
  expect(sent()).toEqual(['POST /v1/migrations/M-1001/start']);
  api.reply({ status: 201, body: { no: 'M-7', findings: [] } }, { body: run });
  await perennial('start', '--open-only', planFile);
  expect(sent()).toEqual(['POST /v1/migrations', 'GET /v1/migrations/M-7']);
});

test('a plan that intake refuses is told with its lines', async () => {
  const errors = [{ path: '/tables/0', code: 'unknown', message: 'there is no table', line: 9 }];
  api.reply({ status: 422, body: { code: 'request.invalid', detail: 'no', status: 422, errors } });
  const { code, err } = await perennial('start', planFile);
  expect(code).toBe(2);
  expect(err).toContain('plan.yaml:9 /tables/0 there is no table');
});

test.each([
  [['pause', 'M-1', '--reason', 'batch'], 'pause', { reason: 'batch' }],
  [['resume', 'M-1', '--note', 'over'], 'resume', { note: 'over' }],
  [
    ['throttle', 'M-1', '--lanes', '1', '--rows-per-second', '5000'],
    'throttle',
    { lanes: 1, rowsPerSecond: 5_000 },
  ],
  [['throttle', 'M-1', '--off'], 'throttle', { off: true }],
  [['abort', 'M-1', '--reason', 'wrong'], 'abort', { reason: 'wrong' }],
  [['retry', 'M-1', '--table', 'items'], 'retry', { table: 'items' }],
  [
    ['accept-risk', 'M-1', '--finding', 'f', '--approval', 'A.1'],
    'accept-risk',
    { finding: 'f', approval: 'A.1' },
  ],
  [['cutover', 'M-1', '--done', 'backup', 'mail'], 'cutover', { checklist: ['backup', 'mail'] }],
  [['rollback', 'M-1', '--reason', 'slow'], 'rollback', { reason: 'slow' }],
  [['request-sign-off', 'M-1'], 'request-sign-off', {}],
  [['finish-hypercare', 'M-1'], 'finish-hypercare', {}],
  [['add-issue', 'M-1', 'T-1042'], 'add-issue', { ticket: 'T-1042' }],
] as const)('%j', async (argv, name, body) => {
  api.reply({ body: { ...run, no: 'M-1' } });
  const { code, out } = await perennial(...argv);
  expect(code).toBe(0);
  expect(sent()).toEqual([`POST /v1/migrations/M-1/${name}`]);
  expect(bodyOf()).toEqual(body);
  expect(out).toContain('Move Acme');
});

test.each(['pause', 'abort', 'rollback'])('%s is not sent without a reason', async (name) => {
  api.reply({ body: run });
  const { code, err } = await perennial(name, 'M-1');
  expect([code, sent()]).toEqual([2, []]);
  expect(err).toContain(`A reason is required. Add --reason TEXT.`);
});

test('a refusal is 5, no answer 6', async () => {
  const refused: Reply = {
    status: 409,
    body: { code: 'migration.refused', detail: 'it is not paused', status: 409 },
  };
  api.reply(refused);
  expect(await perennial('resume', 'M-1')).toMatchObject({
    code: 5,
    err: expect.stringContaining('it is not paused'),
  });
  api.reply({ status: 503, body: { code: 'flow.unavailable', detail: 'away', status: 503 } });
  expect((await perennial('resume', 'M-1')).code).toBe(6);
});

test('list and show', async () => {
  const blockers = [{ step: 'verify-table', table: 'items', reason: 'L1 differs' }];
  api.reply({ body: { items: [{ ...run, blockers }], nextCursor: 'c' } });
  const list = await perennial('list', '--state', 'blocked', '--limit', '1');
  expect(sent()).toEqual(['GET /v1/migrations?state=blocked&limit=1']);
  expect(list.out).toContain('M-1001');
  expect(list.err).toContain('--cursor c');
  const tables = [
    { name: 'items', wave: 0, state: 'parked', read: 1_234, written: 1_230, quarantined: 4, merged: 0 },
  ];
  const throttle = { lanes: 1, rowsPerSecond: 5_000 };
  api.reply({ body: { ...run, blockers, tables, throttle, author: { name: 'Ann' } } });
  const show = await perennial('--lang', 'zh-CN', 'show', 'M-1001');
  for (const shown of ['阻塞项', 'L1 differs', '1,234', '已读', 'Ann', '5,000 行/秒'])
    expect(show.out).toContain(shown);
});

test('show names a rollback until it has ended', async () => {
  const rollback = { done: [], calledAt: '2026-01-05T12:00:00+08:00', reason: 'too slow' };
  api.reply({ body: { ...run, rollback } });
  expect((await perennial('show', 'M-1001')).out).toMatch(/Rollback +under way since 2026-01-0.*: too slow/);
  api.reply({ body: { ...run, rollback: { ...rollback, endedAt: rollback.calledAt } } });
  expect((await perennial('show', 'M-1001')).out).not.toContain('under way');
});

test('show says which system is in service, once a cut-over has changed it', async () => {
  const flipped = { flippedAt: '2026-01-05T12:00:00+08:00', undo: ['unfreeze', 'return-writes', 'unflip'] };
  const backOut = { reason: 'smoke', at: '2026-01-05T12:01:00+08:00' };
  const shown = async (over: object): Promise<string | undefined> => {
    api.reply({ body: { ...run, ...over } });
    return /Live system +(.*)/.exec((await perennial('show', 'M-1001')).out)?.[1]?.trim();
  };
  expect(await shown({ cutover: { undo: ['unfreeze'] } })).toBeUndefined();
  expect(await shown({ cutover: flipped })).toBe('new system');
  expect(await shown({ cutover: { ...flipped, backOut } })).toBe('new system');
  expect(await shown({ cutover: { ...flipped, backOut, undo: ['unfreeze'] } })).toBe('old system');
  const rollback = (...done: string[]) => ({ cutover: flipped, rollback: { done, reason: 'slow' } });
  expect(await shown(rollback('carry-back', 'freeze-target'))).toBe('new system');
  expect(await shown(rollback('carry-back', 'freeze-target', 'unflip'))).toBe('old system');
});

test('show says when the phase is late, not when the run looks again', async () => {
  const due = async (phase: object): Promise<string | undefined> => {
    const begun = {
      phase: 'load',
      startedAt: '2026-01-05T12:00:00+08:00',
      plannedMs: 3_600_000,
      pausedMs: 0,
    };
    const nextDeadline = '2026-01-05T12:00:10+08:00';
    api.reply({ body: { ...run, nextDeadline, phases: [{ ...begun, ...phase }] } });
    return /Due +(.*)/
      .exec((await perennial('show', 'M-1001')).out)?.[1]
      ?.trim()
      .slice(-8);
  };
  expect(await due({ pausedMs: 60_000 })).toMatch(/:01:00$/);
  const hours = { kind: 'calendar', id: 'cn-office', version: 1 };
  expect(await due({ hours, due: { dueAt: '2026-01-08T17:30:00+08:00' } })).toMatch(/:30:00$/);
  expect(await due({ hours })).toBeUndefined();
});

test('show says how many values the rules mended, warned of and rejected, and in which load', async () => {
  const items = [
    { table: 'items', rule: 'trim', column: 'name', fixed: 1_234, warned: 0, rejected: 5 },
    { table: 'items', rule: 'old', column: '', fixed: 0, warned: 67, rejected: 0 },
  ];
  api.reply({ body: { ...run, ruleCounts: { load: 'rehearsal-2', items } } });
  const { out } = await perennial('show', 'M-1001');
  const told = out.replaceAll(/ +/g, ' ');
  for (const shown of [
    'Rule results (rehearsal 2)',
    'items trim name 1,234 0 5',
    'items old whole row 0 67 0',
  ])
    expect(told).toContain(shown);
  api.reply({ body: { ...run, ruleCounts: { load: 'load', items: [] } } });
  expect((await perennial('show', 'M-1001')).out).not.toContain('Rule results');
});

test('a run that waits for its cut-over says by which command, and that others have to give it', async () => {
  const approvals = [{ gate: 'go-no-go', no: 'M-1001.go-no-go.1', state: 'approved' }];
  const ready = { ...run, phase: 'go-no-go', state: 'running', approvals, terms: { checklist: ['a', 'b'] } };
  const command = 'perennial migrate cutover M-1001 --done a b';
  api.reply({ body: { ...ready, next: ['cutover'] } });
  const theirs = await perennial('show', 'M-1001');
  expect([theirs.out.includes(command), theirs.out.includes('by someone who')]).toEqual([true, false]);
  api.reply({ body: { ...ready, next: [] } });
  expect((await perennial('show', 'M-1001')).out).toContain(`${command} (by someone who neither signed`);
  api.reply({ body: { ...ready, approvals: [{ ...approvals[0], state: 'pending' }], next: [] } });
  expect((await perennial('show', 'M-1001')).out).not.toContain('cutover');
});

const held = {
  id: 'a/b/3/7',
  state: 'open',
  decoded: { fid: '7', fname: { hex: 'ff' }, fnote: null },
  reasons: [{ rule: 'encoding', column: 'name', message: 'no GB18030' }],
};

test('quarantine list shows rule and values, and tells NULL and bytes from text', async () => {
  api.reply({ body: { items: [held] } });
  const { out } = await perennial('quarantine', 'list', 'M-1', '--rule', 'encoding');
  expect(sent()).toEqual(['GET /v1/migrations/M-1/quarantine?rule=encoding']);
  for (const shown of ['a/b/3/7', 'encoding', 'no GB18030', 'fname=0xff', 'fnote=NULL'])
    expect(out.replaceAll(/\s+/g, ' ')).toContain(shown);
});

test('rows that a rehearsal holds back say so, and what to do before the load', async () => {
  api.reply({ body: { load: 'rehearsal-2', items: [held] } });
  const { code, out, err } = await perennial('quarantine', 'list', 'M-1', '--rehearsal', '2');
  expect(sent()).toEqual(['GET /v1/migrations/M-1/quarantine?rehearsal=2']);
  expect([code, out.includes('a/b/3/7')]).toEqual([0, true]);
  expect(err).toMatch(/rehearsal 2; .*migrate edit-plan/);
});

test('another plan goes with its reason, as text and as JSON', async () => {
  api.reply({ body: run }, { body: run });
  const json = file('edited.json', JSON.stringify(aPlan()));
  for (const name of [planFile, json])
    expect((await perennial('edit-plan', 'M-1', name, '--reason', 'one rule more')).code).toBe(0);
  expect(sent()).toEqual(Array(2).fill('POST /v1/migrations/M-1/edit-plan'));
  expect(api.seen[0]?.headers['x-reason']).toBe('one%20rule%20more');
  expect(bodyOf(1)).toEqual({ plan: JSON.stringify(aPlan()), reason: 'one rule more' });
});

test('quarantine fix sends values by column; a row that is still rejected is 1', async () => {
  api.reply({ body: { kind: 'fixed' } });
  const of = [
    'quarantine',
    'fix',
    'M-1',
    'a/b/3/7',
    '--set',
    'fname=a=b',
    '--set',
    'fcode=',
    '--null',
    'fnote',
  ];
  const { code, out } = await perennial(...of, '--reason', 'asked them');
  expect([code, out]).toEqual([0, 'a/b/3/7: fixed\n']);
  expect(bodyOf()).toEqual({
    row: { table: 'a/b', chunk: 3, ordinal: 7 },
    values: { fname: 'a=b', fcode: '', fnote: null },
    reason: 'asked them',
  });
  api.reply({
    body: { kind: 'still-rejected', rejections: [{ rule: 'r', column: 'c', message: 'too long' }] },
  });
  const again = await perennial(...of, '--reason', 'r');
  expect(again).toMatchObject({ code: 1, out: expect.stringContaining('r c: too long') });
});

test.each([
  [['quarantine', 'fix', 'M-1', 'items/3/7', '--reason', 'r']],
  [['quarantine', 'fix', 'M-1', 'seven', '--set', 'a=b', '--reason', 'r']],
  [['quarantine', 'fix', 'M-1', 'items/3/7', '--set', 'a', '--reason', 'r']],
  [['quarantine', 'waive', 'M-1', 'items/3/7']],
  [['quarantine', 'waive', 'M-1', 'items', '--reason', 'r']],
])('%j is not sent', async (argv) => {
  api.reply({ body: {} });
  expect((await perennial(...argv)).code).toBe(2);
  expect(sent()).toEqual([]);
});

test('quarantine waive names several rows; one that is not held back is 4', async () => {
  api.reply({
    body: {
      items: [
        { id: 'items/1/1', kind: 'waived' },
        { id: 'items/1/2', kind: 'unknown' },
      ],
    },
  });
  const { code, out } = await perennial(
    'quarantine',
    'waive',
    'M-1',
    'items/1/1',
    'items/1/2',
    '--reason',
    'test',
  );
  expect([code, out]).toEqual([4, 'items/1/1: waived\nitems/1/2: unknown\n']);
  expect(bodyOf()).toMatchObject({ rows: [{ ordinal: 1 }, { ordinal: 2 }], reason: 'test' });
});

test('of many rows that went well it is told how many there are, and the others by name', async () => {
  const waived = Array.from({ length: 30 }, (_, i) => ({ id: `items/1/${i}`, kind: 'waived' }));
  api.reply({ body: { items: [...waived, { id: 'lots/1/7', kind: 'waived' }] } });
  const { out } = await perennial('quarantine', 'waive', 'M-1', 'items/1/1', '--reason', 'test');
  expect(out).toBe('items: waived (30)\nlots: waived (1)\n');
});

test('rows are tried again as they were sent; those that are still held back are named, and it ends with 1', async () => {
  const rejections = [{ rule: 'target.23503', message: 'sales："cust" 中没有 cust = 9' }];
  const items = [
    { id: 'sales/1/1', kind: 'fixed' },
    { id: 'sales/1/2', kind: 'still-rejected', rejections },
  ];
  api.reply({ body: { items } });
  const of = ['quarantine', 'retry', 'M-1', 'sales/1/1', 'sales/1/2', '--reason', 'the customers are there'];
  const { code, out, err } = await perennial('--lang', 'zh-CN', ...of);
  expect(sent()).toEqual(['POST /v1/migrations/M-1/quarantine/retry']);
  expect([code, err]).toEqual([1, '仍有 1 行处于隔离状态。\n']);
  expect(out).toContain('sales/1/2：仍未通过校验\n  target.23503 sales："cust" 中没有 cust = 9');
  api.reply({ body: { items: items.slice(0, 1) } });
  expect(await perennial(...of)).toMatchObject({
    code: 0,
    err: expect.stringContaining('migrate retry M-1'),
  });
});

test('retry takes up every table that is in the way, each once', async () => {
  const blockers = ['items', 'lots', 'items'].map((table) => ({ table, step: 'verifyTable', reason: 'r' }));
  api.reply({ body: { ...run, blockers } }, { body: { ...run, blockers: [blockers[1]] } }, { body: run });
  expect((await perennial('retry', 'M-1', '--note', 'mended')).code).toBe(0);
  expect([bodyOf(1), bodyOf(2)]).toEqual([
    { table: 'items', note: 'mended' },
    { table: 'lots', note: 'mended' },
  ]);
});

test('rows are waived by table and rule, all pages of them', async () => {
  const items = [1, 2].map((ordinal) => ({ id: `items/1/${ordinal}` }));
  api.reply(
    { body: { items: items.slice(0, 1), nextCursor: 'c' } },
    { body: { items: items.slice(1) } },
    { body: { items: [] } },
  );
  const of = ['--table', 'items', '--rule', 'not-null', '--reason', 'test'];
  expect((await perennial('quarantine', 'waive', 'M-1', ...of)).code).toBe(0);
  expect(api.seen[1]?.path).toContain('table=items&rule=not-null&state=open&limit=200&cursor=c');
  expect(bodyOf(2)).toMatchObject({ rows: [{ ordinal: 1 }, { ordinal: 2 }] });
  expect((await perennial('quarantine', 'waive', 'M-1', 'items/1/1', ...of)).code).toBe(2);
  expect((await perennial('quarantine', 'waive', 'M-1', '--reason', 'r')).code).toBe(2);
});

test('in Chinese findings, states and what to do are Chinese, too', async () => {
  const unmapped = {
    ...finding,
    message: '目标库没有表“itmes”。',
    remedy: '请更正名称。',
  };
  api.reply({ body: { summary: {}, findings: [unmapped] } });
  const checked = await perennial('--lang', 'zh-CN', 'validate', planFile);
  expect(checked.out).toContain('错误 unknown：目标库没有表“itmes”。请更正名称。');
  expect(checked.err).toContain('1 个错误');
  const blockers = [
    {
      step: 'verifyTable',
      table: 'items',
      finding: 'L0.held-back',
      waivable: true,
      reason: '有行被隔离',
    },
    { step: 'copy', table: 'lots', reason: 'its workflow ended', waivable: false },
    { step: 'checkReverse', table: 'bins', finding: 'L0.back.held', reason: 'r', waivable: true },
    { step: 'lastDelta', table: 'units', finding: 'L1.source', reason: 'r', waivable: false },
    { step: 'rollback', reason: 'r', waivable: false },
  ];
  api.reply({ body: { ...run, state: 'blocked', phase: 'verify', blockers } });
  const { out } = await perennial('--lang', 'zh-CN', 'show', 'M-1001');
  for (const shown of [
    '待处理',
    '验证 items：有行被隔离',
    'quarantine list M-1001 --table items',
    'retry M-1001 --table lots',
    'later-writes M-1001 --table bins',
    'accept-risk M-1001 --finding L0.back.held --table bins',
    '本次迁移不会再次复制该表',
    'abort M-1001 --reason',
    'rollback M-1001 --reason',
  ])
    expect(out).toContain(shown);
});

const counted = { name: 'items', read: 10, written: 9, quarantined: 1, merged: 0 };
const sealed = aReport();
const sealHash = textHash(reportText(sealed));
const document = { hash: sealHash, sealedAt: sealed.asOf, report: sealed, trail: { recorded: sealHash } };
const report = (over: { table?: object; plan?: object; trail?: object; document?: object } = {}) => ({
  document: { ...document, ...over.document },
  run: { no: 'M-1', risks: [], planHash: planHash(aPlan()), tables: [{ ...counted, ...over.table }] },
  plan: { hash: planHash(aPlan()), plan: aPlan(), ...over.plan },
  trail: { events: 12, ...over.trail },
});
const proof = (verdict: string) => ({
  differences: [],
  faults: [],
  verdict,
  results: [{ level: 'L1', id: 'checksum', table: 'items', verdict, evidence: 'sums' }],
});

test('prove computes again what the report says and has both databases measured', async () => {
  api.reply({ body: report() }, { body: proof('passed') });
  const { code, out } = await perennial('prove', 'M-1');
  expect(sent()).toEqual(['GET /v1/migrations/M-1/report', 'POST /v1/migrations/M-1/prove']);
  expect(code).toBe(0);
  expect(out).toContain('✓ row counts balance: 10 = 9 + 1 + 0');
  expect(out).toMatch(/proven\n$/);
});

test('prove hashes the report as it is stored, in whatever language it prints', async () => {
  api.reply({ body: report() }, { body: proof('passed') });
  await perennial('prove', 'M-1', '--lang', 'zh-CN');
  expect(api.seen.map(({ headers }) => headers['accept-language'])).toEqual(['en', 'zh-CN']);
});

test('a limited proof names its limits, and is never just "proven"', async () => {
  const counts = [{ kind: 'columns', total: 3, compared: 2, excluded: 0, unverified: 1 }];
  const coverage = { counts, limits: [{ evidence: 'Columns may be hidden.' }], notices: [] };
  api.reply({ body: report() }, { body: { ...proof('passed'), coverage } });
  const { code, out } = await perennial('prove', 'M-1');
  expect(code).toBe(1);
  expect(out).toContain(
    'columns: 2 of 3 compared, 0 not migrated, 1 not verified\n! limit: Columns may be hidden.',
  );
  expect(out).toMatch(/proven only within the LIMITS above\n$/);
});

test('what cannot be measured any more is neither proven nor refuted, and says what to do', async () => {
  const why = 'the old system is in service again: perennial migrate report M-1 --verify FILE';
  api.reply({ body: report() }, { body: { ...proof('inconclusive'), results: [], why } });
  const { code, out, err } = await perennial('prove', 'M-1');
  expect([code, out.trimEnd().split('\n').slice(-2)]).toEqual([1, [why, 'INCONCLUSIVE']]);
  expect(err).toContain('M-1: INCONCLUSIVE');
});

test.each([
  ['a row that is missing', report({ table: { written: 8 } }), 'passed'],
  ['no table at all', { ...report(), run: { ...report().run, tables: [] } }, 'passed'],
  ['a count that is not there', report({ table: { merged: undefined } }), 'passed'],
  ['a plan that was changed', report({ plan: { plan: { ...aPlan(), name: 'other' } } }), 'passed'],
  ['a trail that is broken', report({ trail: { brokenAt: 4, why: 'its content was changed' } }), 'passed'],
  ['a trail without events', report({ trail: { events: 0 } }), 'passed'],
  ['a report that was changed', report({ document: { report: { ...sealed, no: 'M-2' } } }), 'passed'],
  ['a report that the trail does not know', report({ document: { trail: {} } }), 'passed'],
  ['a check that failed', report(), 'failed'],
  ['a check that was skipped', report(), 'skipped'],
  ['a check without an answer', report(), ''],
])('with %s nothing is proven', async (_, body, verdict) => {
  api.reply({ body }, { body: proof(verdict) });
  const { code, out } = await perennial('prove', 'M-1');
  expect([code, out.trimEnd().split('\n').at(-1)]).toEqual([1, 'NOT PROVEN']);
});
