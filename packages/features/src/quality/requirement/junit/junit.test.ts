import { expect, test } from 'vitest';
import { matchTests, uncountedKeys } from './match.ts';
import { readJunit } from './read.ts';

const read = (xml: string) => readJunit(Buffer.from(xml), 'junit.xml');
const aCase = (group: string, name: string, inner = '') =>
  `<testcase classname="${group}" name="${name}">${inner}</testcase>`;
const suite = (...cases: string[]) => `<testsuite>${cases.join('')}</testsuite>`;
const specOf = (pattern: string) => ({ key: 'URS-1', tests: [{ id: 'a', kind: 'junit', case: pattern }] });
const match = (pattern: string, ...files: string[]) =>
  matchTests(
    [specOf(pattern)],
    files.map((xml) => ({ cases: read(xml) })),
  )[0];
const naming = (key: string) => `<properties><property name="requirement" value="${key}"/></properties>`;

const pytest = suite(
  aCase('tests.test_lots', 'test_trace[a]'),
  aCase('tests.test_lots', 'test_trace[b]', '<failure message="x"/>'),
  aCase('tests.test_lots', 'test_lock', naming('urs-1')),
  aCase('tests.test_lots', 'test_lock_off', '<skipped type="pytest.xfail"/>'),
);
const surefire = suite(
  aCase('erp.LotTest', 'udi(String)[1]', '<system-out><![CDATA[<!DOCTYPE html> &x;]]></system-out>'),
  aCase('erp.LotTest', 'flaky', '<flakyFailure/>'),
  aCase('erp.LotTest$In', 'deep'),
  aCase('erp.SetUpTest', 'one'),
  aCase('erp.SetUpTest', '', '<error/><rerunError/>'),
  '<testcase name="idle" status="notrun"/>',
);
const vitest = suite(
  aCase('src/lots.test.ts', 'lots &gt; traces 1'),
  aCase('src/lots.test.ts', 'lots &gt; &#x9501;定 @req:URS-9'),
  aCase('src/lots.test.ts', 'hook &gt; fine'),
  aCase('src/lots.test.ts', 'hook', '<failure/>'),
);
const all = `<?xml version="1.0" encoding="utf-8"?><testsuites>${pytest}${surefire}${vitest}</testsuites>`;

test.each([
  ['tests/test_lots.py::test_trace', 'failed', 2],
  ['test_trace[a]', 'passed', 1],
  ['test_lock', 'passed', 1],
  ['test_lock*', 'inconclusive', 2],
  ['test_loc', 'missing', 0],
  ['URS-1', 'passed', 1],
  ['LotTest#udi', 'passed', 1],
  ['erp.LotTest', 'failed', 3],
  ['SetUpTest#one', 'failed', 1],
  ['idle', 'inconclusive', 1],
  ['lots > traces *', 'passed', 1],
  ['lots.test.ts > lots > 锁定', 'passed', 1],
  ['hook > fine', 'failed', 1],
])('%s is %s, with %i cases', (pattern, state, length) =>
  expect(match(pattern, all)).toMatchObject({ state, cases: { length } }),
);

test.each(['executionError', 'initializationError'])('Surefire’s %s fails the cases of its class', (name) => {
  const xml = suite(aCase('erp.A', 'one'), aCase('erp.A', name, '<error/>'), aCase('erp.B', 'one'));
  expect([match('A#one', xml).state, match('B#one', xml).state]).toEqual(['failed', 'passed']);
});

test('a case that pytest ran again has failed, but other tools may repeat a name', () => {
  const twice = aCase('test_a', 'test_lot').repeat(2);
  const states = ['pytest', 'a.test.ts'].map(
    (name) => match('test_lot', `<testsuite name="${name}">${twice}</testsuite>`).state,
  );
  expect(states).toEqual(['failed', 'passed']);
});

test('only a later pass of the same case supersedes a failure, which is kept', () => {
  const again = (name: string) => match('test_trace', pytest, suite(aCase('tests.test_lots', name)));
  expect(again('test_trace[a]')).toMatchObject({
    state: 'failed',
    results: [{ verdict: 'failed' }, { verdict: 'failed' }],
  });
  expect(again('test_trace[b]')).toMatchObject({
    state: 'retested',
    results: [{ verdict: 'failed' }, { verdict: 'passed' }],
  });
});

test('names the keys that count for no requirement', () => {
  const [specs, reports] = [[specOf('LotTest')], [{ cases: read(all) }]];
  expect(uncountedKeys(specs, matchTests(specs, reports), reports)).toMatchObject([
    { key: 'urs-1', cause: 'unlinked' },
    { key: 'URS-9', cause: 'unknown' },
  ]);
});

test('refuses a file that is cut at any point', () => {
  for (let length = 0; length < all.length; length++)
    expect(() => read(all.slice(0, length)), `${length}`).toThrow(/junit\.xml/);
});

test.each([
  [/DOCTYPE/, `<!DOCTYPE a [<!ENTITY x "y">]>${suite(aCase('a', '&x;'))}`],
  [/not a JUnit report/, '<project/>'],
  [/junit\.xml/, pytest + surefire],
  [/none of its cases/, `<testsuite errors="1">${aCase('a', 'b')}</testsuite>`],
  [/too large/, suite('<testcase/>'.repeat(20_001))],
  [/too large/, ' '.repeat(11 * 1024 ** 2)],
])('refuses with %s', (message, xml) => expect(() => read(xml)).toThrow(message));
