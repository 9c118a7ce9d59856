import { localizeFindings } from '@perennial/messages/findings';
import { english } from '@perennial/messages/message';
import { expect, test } from 'vitest';
import { attemptsOf, longestDowntimeMs } from './attempts.ts';
import { uncutReason } from './uncut.ts';

const start = ['stage-entered', { stage: 'pre-flight' }];
const back = (cause, reason) => ['rollback-called', { cause }, reason];
const online = (downtimeMs) => ['in-service', { downtimeMs }];

test('every attempt keeps its cause and its downtime', () => {
  const events = [
    [start, ['postponed', {}, 'internal']],
    [start, back('window', 'too slow'), online(1)],
    [start, ['blocked', {}, 'agent lost'], ['failed', {}, 'internal'], ['retried'], online(2)],
    [start, ['blocked', {}, 'disk full'], online(3), ['done'], ['rollback-held'], ['done']],
    [back('person', 'wrong prices'), online(4), ['rolled-back']],
  ].flat();
  const attempts = attemptsOf(events.map(([kind, data = {}, reason], at) => ({ kind, data, reason, at })));
  expect(attempts.map(({ outcome, reason, downtimeMs }) => [outcome, reason, downtimeMs])).toEqual([
    ['postponed', undefined, 0],
    ['rolled-back', 'too slow', 1],
    ['failed', 'agent lost', 2],
    ['done', undefined, 3],
    ['rolled-back', 'wrong prices', 4],
  ]);
});

test('each cut finding of a reason is restored', () => {
  const [a, b] = ['Rows in stock: 20 deleted.\nRows in lot: 3 deleted.', 'The page answered with an error.'];
  const results = [a, b].map((evidence) => ({ verdict: 'failed', evidence }));
  const cut = `site.data: ${a.slice(0, 27)}…; web: ${b.slice(0, 25)}…`;
  expect(uncutReason(cut, [{ what: 'verify 1.1', results }])).toBe(`site.data: ${a}; web: ${b}`);
});

test('a cause is translated, unless a person typed it', () => {
  const reason = english('site.stepTimeout');
  const attempts = ['gate', undefined, 'person'].map((cause) => ({ cause, reason, downtimeMs: 0 }));
  const shown = localizeFindings({ attempts }, 'zh-CN').attempts;
  expect(shown.map((one) => one.reason === reason)).toEqual([false, false, true]);
});

test('the longest downtime is that of one attempt, not their sum', () => {
  const attempts = [{ downtimeMs: 52_900 }, { downtimeMs: 27_200 }];
  expect(longestDowntimeMs({ downtimeMs: 80_100, attempts })).toBe(52_900);
  expect(longestDowntimeMs({ downtimeMs: 35_300 })).toBe(35_300);
});
