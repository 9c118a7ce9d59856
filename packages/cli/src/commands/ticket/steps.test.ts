import { postedCommands } from '@perennial/domain/desk/ticket/rules';
import { commandBodies } from '@perennial/domain/desk/ticket/schema';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ApiDouble, apiDouble } from '../../testing/api-double.ts';
import { terminal } from '../../testing/terminal.ts';
import { aTicket } from '../../testing/ticket.ts';

let api: ApiDouble;
const cli = terminal();
const perennial = (...argv: string[]) => cli('--intake', api.url, '--key', 'pk_test', ...argv);

beforeAll(async () => {
  api = await apiDouble();
});
afterAll(() => api.close());

const table: [name: (typeof postedCommands)[number], argv: string[], body: object][] = [
  ['acknowledge', ['acknowledge'], {}],
  [
    'triage',
    ['triage', '--class', 'data', '--level', 'P2', '--level-reason', 'one user only', '--group', 'wms'],
    { class: 'data', level: 'P2', levelReason: 'one user only', group: 'wms' },
  ],
  [
    'triage',
    ['triage', '--request-kind', 'report', '--hours', '6', '--estimate-note', 'incl. test'],
    { requestKind: 'report', estimate: { hours: 6, note: 'incl. test' } },
  ],
  ['assign', ['assign', '--to', 'li.wei', '--group', 'wms'], { assignee: 'li.wei', group: 'wms' }],
  [
    'respond',
    [
      'respond',
      '--plan',
      'rebuild the picking index',
      '--rollback',
      'restore the old index',
      '--next',
      'rebuild | li.wei | +2h',
      '--next',
      'check lots|wang.fang|2026-01-05T18:00:00+08:00',
    ],
    {
      plan: 'rebuild the picking index',
      rollback: 'restore the old index',
      nextSteps: [
        { what: 'rebuild', owner: 'li.wei', by: '2026-01-05T03:00:00.000Z' },
        { what: 'check lots', owner: 'wang.fang', by: '2026-01-05T18:00:00+08:00' },
      ],
    },
  ],
  ['start', ['start'], {}],
  [
    'workaround',
    ['workaround', '--what', 'paper list', '--confirmed-by', 'Chen Jie'],
    { what: 'paper list', confirmedBy: 'Chen Jie' },
  ],
  [
    'updates',
    ['update', '--text', 'index is rebuilding', '--visibility', 'internal'],
    { text: 'index is rebuilding', visibility: 'internal' },
  ],
  [
    'record-customer-message',
    ['record-customer-message', '--text', '还是空的', '--from', '王芳'],
    { text: '还是空的', from: '王芳' },
  ],
  ['answer', ['answer', '--text', 'Use Export'], { text: 'Use Export' }],
  [
    'correct',
    ['correct', '--requester', 'Li', '--data-scope', ''],
    { requester: { name: 'Li' }, dataScope: '' },
  ],
  ['retype', ['retype', '--type', 'question', '--reason', 'usage'], { type: 'question', reason: 'usage' }],
  [
    'set-fields',
    ['set-fields', '--field', 'lot=A=1', '--field', 'udi='],
    { fields: { lot: 'A=1', udi: '' } },
  ],
  ['mark-read', ['mark-read'], {}],
  ['messages', ['message', '--text', '还是空的'], { text: '还是空的' }],
  ['hold', ['hold', '--on', 'customer', '--reason', 'log wanted'], { on: 'customer', reason: 'log wanted' }],
  ['resume', ['resume', '--note', 'log came'], { note: 'log came' }],
  [
    'priority',
    ['priority', '--level', 'P1', '--reason', 'whole site'],
    { level: 'P1', reason: 'whole site' },
  ],
  [
    'propose-fix',
    [
      'propose-fix',
      '--summary',
      'rebuild',
      '--change',
      'index',
      '--impact',
      'none',
      '--prevention',
      'nightly check',
      '--rollback-step',
      'restore-index',
    ],
    {
      summary: 'rebuild',
      changeRecord: { what: 'index', impact: 'none', prevention: 'nightly check' },
      rollback: { step: 'restore-index' },
    },
  ],
  [
    'propose-fix',
    ['propose-fix', '--summary', 'advice', '--unchanged', 'was a setting', '--rollback', 'nothing to undo'],
    {
      summary: 'advice',
      changeRecord: { noChange: 'was a setting' },
      rollback: { instructions: 'nothing to undo' },
    },
  ],
  [
    'approve',
    ['approve', '--verdict', 'reject', '--reason', 'no rollback'],
    { verdict: 'reject', reason: 'no rollback' },
  ],
  [
    'verify',
    ['verify', '--check', 'function=pass', '--check', 'data=fail:3 lots differ: L-1'],
    {
      checks: [
        { kind: 'function', result: 'pass' },
        { kind: 'data', result: 'fail', note: '3 lots differ: L-1' },
      ],
    },
  ],
  ['rollback', ['rollback', '--note', 'restored'], { note: 'restored' }],
  ['accept', ['accept'], {}],
  ['rate', ['rate', '--rating', '4'], { rating: 4 }],
  [
    'close',
    ['close', '--unchanged', 'advice only', '--note', 'x'],
    { changeRecord: { noChange: 'advice only' }, note: 'x' },
  ],
  ['reopen', ['reopen', '--reason', 'again'], { reason: 'again' }],
  ['cancel', ['cancel', '--reason', 'double'], { reason: 'double' }],
  [
    'attach-clock',
    ['attach-clock', '--clock', 'adverse-event', '--reason', 'reportable'],
    { clock: 'adverse-event', reason: 'reportable' },
  ],
  [
    'stop-clock',
    ['stop-clock', '--clock', 'adverse-event', '--note', 'reported'],
    { clock: 'adverse-event', note: 'reported' },
  ],
  [
    'log-work',
    ['log-work', '--from', '2026-01-05T09:00:00+08:00', '--to', '2026-01-05T10:20:00+08:00'],
    { from: '2026-01-05T09:00:00+08:00', to: '2026-01-05T10:20:00+08:00' },
  ],
  [
    'tag',
    ['tag', '--add', 'udi', '--add', '批号', '--remove', 'lot'],
    { add: ['udi', '批号'], remove: ['lot'] },
  ],
  ['watch', ['watch', '--add', 'li.wei'], { add: ['li.wei'] }],
  ['cc', ['cc', '--remove', 'qa@acme.example'], { remove: ['qa@acme.example'] }],
  ['link', ['link', '--ticket', 'T-1002'], { ticket: 'T-1002' }],
  ['unlink', ['unlink', '--ticket', 'T-1002'], { ticket: 'T-1002' }],
  ['major-incident', ['major-incident', '--incident', 'MI-1001'], { incident: 'MI-1001' }],
  ['merge', ['merge', '--into', 'T-1002'], { into: 'T-1002' }],
];

test('the table of this test names every command a person may give', () => {
  expect(new Set(table.map(([name]) => name))).toEqual(new Set(postedCommands));
});

test.each(table)(
  '%s: the words of the command line become the body the API accepts',
  async (name, argv, body) => {
    api.reply({ body: aTicket() });
    const [step = '', ...options] = argv;
    const { code, err } = await perennial('ticket', step, 'T-1001', ...options);
    expect(err).toBe('');
    expect(code).toBe(0);
    // `approve` first reads whether the fix needs signatures.
    expect(api.seen).toHaveLength(name === 'approve' ? 2 : 1);
    const seen = api.seen.at(-1);
    expect(`${seen?.method} ${seen?.path}`).toBe(`POST /v1/tickets/T-1001/${name}`);
    expect(JSON.parse(seen?.body ?? '')).toEqual(body);
    expect(seen?.headers).toMatchObject({
      'authorization': 'Bearer pk_test',
      'content-type': 'application/json',
      'idempotency-key': expect.stringMatching(/^[0-9a-f-]{36}$/),
    });
    expect(commandBodies[name].safeParse(body).success).toBe(true);
  },
);

test('approve asks to sign the approval of a fix that has a policy', async () => {
  api.reply({ body: aTicket({ pendingApproval: { no: 'T-1001.fix.1', attempt: 1 } }) });
  await perennial('ticket', 'approve', 'T-1001', '--verdict', 'reject', '--reason', 'no rollback');
  const { path, body } = api.seen.at(-1);
  expect(path).toBe('/v1/approvals/T-1001.fix.1/challenge');
  expect(JSON.parse(body)).toEqual({ purpose: 'approve', verdict: 'reject', reason: 'no rollback' });
});

test.each([
  [['triage', 'T-1001', '--class', 'weather'], 'Use one of: configuration'],
  [['respond', 'T-1001', '--plan', 'x'], '--next'],
  [['respond', 'T-1001', '--plan', 'x', '--next', 'only words'], 'WHAT | OWNER | DUE'],
  [['respond', 'T-1001', '--plan', 'x', '--next', 'a | b | tomorrow'], 'ISO 8601'],
  [['verify', 'T-1001', '--check', 'data'], 'KIND=pass'],
  [['triage', 'T-1001', '--hours', '1.5'], 'whole number'],
  [['start'], 'Missing argument <no>'],
  [['start', 'T-1001', '--nonsense'], 'Unknown option'],
  [['dance', 'T-1001'], 'Unknown command'],
])('%j is refused before anything is sent', async (argv, why) => {
  api.reply({ body: aTicket() });
  const { code, err } = await perennial('ticket', ...argv);
  expect(code).toBe(2);
  expect(err).toContain(why);
  expect(api.seen).toEqual([]);
});

test('a number is one segment of the path, whatever is in it', async () => {
  api.reply({ body: aTicket() });
  await perennial('ticket', 'start', '../keys?x=1');
  expect(api.seen[0]?.path).toBe('/v1/tickets/..%2Fkeys%3Fx%3D1/start');
});

test('a bulk command prints each ticket, and fails if one did', async () => {
  const error = { code: 'notFound', message: 'Ticket T-9 does not exist.' };
  const items = [
    { no: 'T-1001', ok: true },
    { no: 'T-9', ok: false, error },
  ];
  api.reply({ body: { succeeded: 1, failed: 1, items } });
  const { code, out, err } = await perennial('ticket', 'bulk', 'assign', 'T-1001', 'T-9', '--to', 'li.wei');
  expect(JSON.parse(api.seen[0]?.body ?? '')).toEqual({
    tickets: ['T-1001', 'T-9'],
    action: 'assign',
    body: { assignee: 'li.wei' },
  });
  expect(out).toMatch(/T-1001 +done\nT-9 +Ticket T-9 does not exist/);
  expect([code, err]).toEqual([1, expect.stringContaining('1 of 2 tickets')]);
});
