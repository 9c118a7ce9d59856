import { expect, test } from 'vitest';
import { localizeFindings } from './findings.ts';
import { localize } from './localize.ts';
import { msg } from './message.ts';

test('translates nested messages, lists and labels, and leaves other values as they are', () => {
  const cause = msg('ticket.notAllowedNow', { command: 'close', ticketState: 'new' });
  const message = msg('list.sentences', {
    sentences: [cause, msg('input.oneOf', { values: ['a {b}', 'c'] })],
  });
  expect(message.message).toBe(
    'The command close is not allowed while the ticket is new. Use one of: a {b}, c.',
  );
  expect(localize(JSON.parse(JSON.stringify(message)), 'zh-CN')).toMatch(
    /^工单当前状态为“\p{sc=Han}+”，不能执行此操作（close）。可选值：a \{b\}、c。$/u,
  );
});

test.each([
  ['no code', { message: 'As it was.' }],
  ['a code of a later release', { message: 'As it was.', messageCode: 'ticket.later' }],
  [
    'other parameters',
    { message: 'As it was.', messageCode: 'ticket.notFound', messageParams: { id: 'T-1' } },
  ],
])('a message with %s stays whole in English', (_, text) => {
  expect(localize(text, 'zh-CN')).toBe('As it was.');
});

test('translates the findings of a response, and nothing that a user typed', () => {
  const typed = 'the load has not ended';
  const untouched = {
    rollback: { cause: 'person', reason: typed },
    abort: { reason: typed },
    plan: { findings: [{ message: typed }] },
    title: typed,
  };
  const response = {
    ...untouched,
    blockers: [{ reason: typed }],
    site: { rollback: { cause: 'gate', reason: typed } },
    findings: [{ ...msg('gates.noRollback'), remedy: 'Correct the name.', remedyCode: 'remedy.name' }],
    warnings: { items: [{ message: 'old', zh: { message: '旧的警告' } }] },
  };
  expect(localizeFindings(response, 'en')).toBe(response);
  expect(localizeFindings(response, 'zh-CN')).toMatchObject({
    ...untouched,
    blockers: [{ reason: '载入尚未结束' }],
    site: { rollback: { reason: '载入尚未结束' } },
    findings: [{ message: '方案没有回退计划。', remedy: '请更正名称。' }],
    warnings: { items: [{ message: '旧的警告' }] },
  });
});
