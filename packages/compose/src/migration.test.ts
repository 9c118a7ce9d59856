import type { MigrationEvent, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { msg } from '@perennial/messages/message';
import { toField } from '@perennial/messages/plain';
import { expect, test } from 'vitest';
import { migrationText } from './migration.ts';

const record = { no: 'M-7', title: 'Acme to 9.0', phase: 'load', blockers: [] } as MigrationRecord;
const event = (over: Partial<MigrationEvent>): MigrationEvent => ({
  seq: 1,
  kind: 'blocked',
  at: 0,
  actor: { id: 'system', kind: 'system' },
  data: {},
  ...over,
});

test('what stands in the way is said in both languages, with the phase', () => {
  const blocked = event({ data: { table: 'item', reason: '3 rows are held back' } });
  expect(migrationText(blocked, record, 'en').text).toContain('"Load".\nReason: item · 3 rows are held back');
  expect(migrationText(blocked, record, 'zh-CN').text).toContain(
    '“载入”需要人工处理。\n原因：item · 3 rows are held back',
  );
  expect(migrationText(blocked, record, 'en').subject).toBe(
    'M-7 Acme to 9.0 · Action is required in the phase "Load"',
  );
});

test('a sentence without its detail does not end at a colon', () => {
  expect(migrationText(event({ kind: 'back-out' }), record, 'en').text).toContain('backed out.\n');
  expect(migrationText(event({ kind: 'back-out' }), record, 'zh-CN').text).toContain('正在撤销割接。\n');
});

test('a late phase is named', () => {
  expect(migrationText(event({ kind: 'phase-late' }), record, 'en').text).toMatch(
    /^The phase "Load" is overdue\./,
  );
});

test('an abort says what it removed, saved and left', () => {
  const aborted = { ...record, abort: { savedRows: 2, skipped: ['stopDelta'] } };
  expect(migrationText(event({ kind: 'aborted' }), aborted, 'en').text).toMatch(
    /was removed.*2 rows were saved.*perennial\.discarded_row.*capture stays in the old system/,
  );
  const inMysql = { ...record, abort: { savedRows: 2, savedInMysql: true } };
  expect(migrationText(event({ kind: 'aborted' }), inMysql, 'zh-CN').text).toContain(
    'perennial_removed_rows',
  );
});

test('findings that arrive together are listed in one mail, which links to the run', () => {
  const [first, ...more] = Array.from({ length: 12 }, (_, i) => event({ reason: `finding ${i}` }));
  const { text } = migrationText(first, record, 'en', { more, consoleUrl: 'https://desk.example' });
  expect(text).toMatch(/finding 0\n.*finding 9\n.*2.*\nhttps:\/\/desk.example\/migrations\/M-7$/s);
});

test('a long reason is mailed whole, in the reader’s language', () => {
  const list = Array.from({ length: 11 }, (_, i) => `${'table'.repeat(8)}_${i}`).join(', ');
  const blocker = {
    step: 'checkReverse',
    ...toField('reason', msg('reverse.unmigrated', { count: 11, list })),
  };
  const blocked = event({ reason: blocker.reason.slice(0, 300) });
  const { text } = migrationText(blocked, { ...record, blockers: [blocker] }, 'zh-CN');
  expect(text).toContain(`将留在新系统：${list}`);
});
