import { tableLines } from '@perennial/domain/delivery/upgrade/data/text';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aSite, opening } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { asEvidence, multiline } from '@perennial/messages/message';
import { expect, test } from 'vitest';
import { packDocument } from '../report/document.ts';
import { rehearsalTarget } from '../rules.ts';
import { packSummary } from '../summary.ts';
import { aProbe, aRun, aSpec, both, upgraded } from '../testing/facts.ts';
import { factsOf } from '../testing/pack-facts.ts';
import { composePack, progressOf } from './compose.ts';
import { deviationNo, deviationOrder } from './pack.ts';

const [high, low] = [aSpec('H', 'high'), aSpec('L', 'low')];
const packOf = (...facts) => composePack(factsOf(...facts), 1);
const passing = [aRun(high, ['passed']), aRun(low, ['passed'])];
const printed = (pack, lang = 'en') => packDocument({ pack, hash: '' }, lang, { nameOf: (_, id) => id });

test.each([
  [['passed'], ['passed'], 'passed', 0],
  [['failed'], ['passed'], 'failed', 1],
  [[], ['passed'], 'incomplete', 0],
  [['inconclusive'], ['passed'], 'incomplete', 0],
  [['failed', 'inconclusive'], ['passed'], 'failed', 1],
  [['passed', 'failed'], ['passed'], 'failed', 1],
  [['failed', 'passed'], ['passed'], 'passedWithDeviations', 1],
  [['passed'], ['failed'], 'passedWithDeviations', 1],
  [['passed'], [], 'passedWithDeviations', 0],
])('high %j and low %j: %s', (ofHigh, ofLow, conclusion, openDeviations) => {
  const pack = packOf([high, low], [aRun(high, ofHigh), aRun(low, ofLow)]);
  expect(progressOf(pack)).toMatchObject({ conclusion, openDeviations });
  expect(pack.requirements[0].tests[0].runs.map(({ verdict }) => verdict)).toEqual(ofHigh);
});

test('an outcome closes a deviation, and does not make it a pass', () => {
  const facts = factsOf([high, low], [aRun(high, ['failed']), aRun(low, ['passed'])]);
  facts.record.outcomes = [
    { deviation: composePack(facts, 1).deviations[0].id, text: 'harmless', by: {}, at: 1 },
  ];
  expect(progressOf(composePack(facts, 1))).toMatchObject({ conclusion: 'failed', openDeviations: 0 });
});

test.each([
  ['a rollback', { site: aSite({ ...upgraded(opening), outcome: 'rolled-back' }) }, 'failed'],
  ['an unfinished upgrade', { site: aSite({ ...upgraded(opening), outcome: undefined }) }, 'incomplete'],
  ['an unconfirmed version', { site: aSite({ ...upgraded(opening), steps: [] }) }, 'incomplete'],
  ['an unapproved protocol', { approval: undefined }, 'incomplete'],
  ['a second installation', { site: aSite(upgraded(opening + 1_000)) }, 'incomplete'],
  [
    'an edited test',
    { plan: aPlan({ requirements: [aSpec('H', 'high', [aProbe('other')]), low] }) },
    'incomplete',
  ],
])('passed tests do not outweigh %s', (_, more, conclusion) => {
  expect(packOf([high, low], passing, more).conclusion).toBe(conclusion);
});

test('a failure stays when a later plan drops its requirement', () => {
  expect(packOf([low], [aRun(high, ['failed']), aRun(low, ['passed'])]).deviations).toMatchObject([
    { test: 'H/probe', since: 'removed' },
  ]);
});

test.each([
  ['high', 'passed', 'incomplete'],
  ['medium', 'passed', 'vendorOnly'],
  ['medium', 'inconclusive', 'incomplete'],
  ['medium', 'failed', 'failed'],
])('the vendor’s cases alone do not validate a site: %s risk, %s', (risk, verdict, result) => {
  const spec = aSpec('V', risk, [{ id: 'unit', kind: 'junit', case: 'test_lot', expected: both('ok') }]);
  const cases = { passed: 1, failed: 0, skipped: 0 };
  const file = { name: 'junit.xml', sha256: 'b'.repeat(64) };
  const vendorResults = [
    { requirement: 'V', test: 'unit', verdict, cases, notPassed: [], file, uploadedBy: 'Wu', uploadedAt: 1 },
  ];
  expect(packOf([spec], [], { vendorResults })).toMatchObject({
    conclusion: 'incomplete',
    requirements: [{ result }],
  });
});

test('a pack holds nothing of the customer on whose copy the rehearsal ran', () => {
  const writing = aSpec('W', 'high', [aProbe('book', { writes: true })]);
  const own = aSpec('OWN', 'low', writing.tests, { customer: 'acme' });
  const theirs = { ...own, customer: 'bohai', title: both('Bohai’s secret') };
  const there = { customer: 'bohai', target: rehearsalTarget, place: { kind: 'copy', name: 'Bohai plant' } };
  const requirements = [writing, own, theirs];
  const pack = packOf(
    requirements,
    [aRun(writing, ['failed', 'passed'], there), aRun(theirs, ['passed'], there)],
    {
      isOwnPlan: false,
      plan: aPlan({ requirements, reason: 'Bohai asked', impact: 'Bohai is offline' }),
      site: aSite({
        ...upgraded(opening),
        rollbacks: [{ cause: 'person', reason: 'Bohai failed', calledAt: 1 }],
      }),
    },
  );
  expect(pack.requirements.map(({ result }) => result)).toEqual(['passed', 'incomplete']);
  expect(JSON.stringify([pack, packSummary(pack), printed(pack)])).not.toMatch(/bohai|L-2026-17/i);
  expect(printed(pack).sections.flatMap(({ approvals = [] }) => approvals)).toEqual([]);
});

test('the first page and the signer’s summary state what was not tested', () => {
  const facts = factsOf([high, low, aSpec('U', 'low', [], { module: 'sales' })], [aRun(high, ['passed'])], {
    inForce: [aSpec('NEW', 'high')],
  });
  facts.protocol.interfaces = [{ id: 'mes', name: 'Line MES', kind: 'MES' }];
  const pack = composePack(facts, 1);
  for (const text of [printed(pack).summary[1].lines.join(), packSummary(pack).en.unchecked.join()])
    expect(text).toMatch(
      /without a result: 1.*unchanged: 1.*Line MES.*NEW.*does not state that the system complies/,
    );
  expect(printed(pack, 'zh-CN').watermark).toBe('未签署');
});

test('an accepted finding and a repeated check of the installation are deviations', () => {
  const { steps, ...done } = upgraded(opening);
  const step = (id, verdict, more = {}) => ({
    id,
    verdict,
    stage: 'verify',
    evidence: verdict,
    at: opening + 9,
    ...more,
  });
  const accepted = { by: 'lei', at: opening + 10, reason: 'the proxy is down' };
  const pack = packOf([high, low], passing, {
    site: aSite({
      ...done,
      steps: [...steps, step('stock', 'passed'), step('up', 'inconclusive', { accepted })],
    }),
    evidence: ['failed', 'passed'].map((verdict, i) => ({
      at: opening + i,
      results: [step('stock', verdict)],
    })),
  });
  expect(pack).toMatchObject({
    conclusion: 'passedWithDeviations',
    deviations: [
      { since: 'passed', outcomes: [] },
      { since: 'accepted', outcomes: [{ text: accepted.reason }] },
    ],
  });
});

test.each([{ what: 'pre-flight' }, { what: 'before site.version #4', task: { stage: 'pre-flight' } }])(
  'a wrong version before the upgrade is no failure of the installation: $what',
  (entry) => {
    const results = [{ id: 'site.version', verdict: 'failed', evidence: '1.00' }];
    const evidence = [{ ...entry, at: opening - 1, results }];
    expect(packOf([high, low], passing, { evidence })).toMatchObject({
      conclusion: 'passed',
      deviations: [],
    });
  },
);

test('a pass that a later failure has refuted is not headed as good', () => {
  const edition = { signed: { by: 'Owen', at: opening }, isRefuted: true };
  const of = { pack: packOf([high, low], passing), hash: '', edition };
  expect(packDocument(of, 'en', { nameOf: () => '' }).status.tone).toBe('open');
});

test('the signer reads a warning that the installer noted', () => {
  const { steps, ...done } = upgraded(opening);
  const reported = { by: { name: '吴涛' }, files: [] };
  const noted = {
    id: 'install',
    stage: 'apply',
    verdict: 'passed',
    evidence: '警告：模板被覆盖',
    at: opening,
    reported,
  };
  const pack = packOf([high, low], passing, { site: aSite({ ...done, steps: [...steps, noted] }) });
  expect(packSummary(pack)['zh-CN'].risk.join()).toContain('模板被覆盖');
});

test.each([
  ['passed', 'was rolled back'],
  ['failed', 'without passing'],
  ['inconclusive', 'without passing'],
])('a later rollback whose verdict is %s is headed so', (verdict, words) => {
  const of = { pack: packOf([high, low], passing), hash: '', laterRollback: { endedAt: opening, verdict } };
  expect(packDocument(of, 'en', { nameOf: () => '' }).status.text).toContain(words);
});

const withSteps = (steps, evidence, more = {}) => {
  const done = upgraded(opening);
  const site = aSite({ ...done, steps: [...done.steps, ...steps], ...more });
  return packOf([high, low], passing, { site, evidence });
};

test.each([0, 50])(
  'both languages state every change, deletions first, with a worker %i ms ahead',
  (ahead) => {
    const created = Array.from({ length: 40 }, (_, i) => ({
      name: `new_${i}`,
      kind: 'created',
      before: 0,
      now: 1,
    }));
    const counts = { added: 0, changed: 0, deleted: 20, columns: [] };
    const entries = {
      name: 'entries',
      kind: 'rows',
      before: 200,
      now: 180,
      counts,
      columns: [],
      reshaped: [],
    };
    const result = { id: 'site.data', verdict: 'passed' };
    const whole = asEvidence(multiline(tableLines(undefined, [...created, entries])));
    const pack = withSteps(
      [{ ...result, stage: 'verify', evidence: 'cut…', at: opening + 5 }],
      [{ what: 'compare', at: opening + 5 + ahead, results: [{ ...result, ...whole }] }],
    );
    expect(JSON.stringify(printed(pack))).toMatch(/entries[^"…]*20 deleted[^"…]*new_0[^"…]*new_39/);
    expect(JSON.stringify(printed(pack, 'zh-CN'))).toMatch(/entries[^"…]*删除 20[^"…]*new_0[^"…]*new_39/);
  },
);

test('every attempt is listed, and a failure has its whole text', () => {
  const output = `${'copying '.repeat(1_000)}disk full`;
  const attempts = [
    ['run', 'inconclusive'],
    ['run', 'failed'],
    ['undo', 'passed'],
    ['run', 'passed'],
    ['run', 'passed'],
  ];
  const { installation, deviations } = withSteps(
    [{ id: 'install', stage: 'apply', verdict: 'passed', evidence: '', at: opening + 9 }],
    attempts.map(([does, verdict], attempt) => ({
      what: `${does} install`,
      attempt,
      at: opening + attempt,
      results: [{ id: 'install', verdict, evidence: output }],
    })),
    { rollbacks: [{ cause: 'gate', reason: 'install: copying…', calledAt: opening + 1 }] },
  );
  const { runs } = installation.checks.find(({ id }) => id === 'install');
  expect(runs.map(({ verdict }) => verdict)).toEqual(['inconclusive', 'failed', 'passed', 'passed']);
  expect(deviations.map(({ run }) => run.observed.en)).toEqual([output, output]);
});

test('a pack whose requirements are all unaffected passes on its installation, and says so', () => {
  const unaffected = [aSpec('U', 'low', undefined, { module: 'sales' })];
  const pack = packOf(unaffected, []);
  expect(pack.conclusion).toBe('passed');
  expect(packSummary(pack).en.changes.join()).toContain('only the installation was checked');
  const site = aSite({ ...upgraded(opening), steps: [] });
  for (const other of [packOf(unaffected, [], { site }), packOf([], []), packOf([low], [])])
    expect(other.conclusion).toBe('incomplete');
});

test('a deviation keeps its number when an older one appears, or another one goes', () => {
  const [late, early] = [aRun(low, ['passed', 'failed']), aRun(high, ['failed'])];
  const { record } = factsOf([], []);
  const numbers = (...runs) => {
    const { deviations } = packOf([high, low], runs, { record });
    record.deviationIds = deviationOrder(record, deviations);
    return deviations.map((one, i) => `${deviationNo(one, i)} ${one.test}`);
  };
  expect(numbers(late)).toEqual(['D1 L/probe']);
  expect(numbers(late, early)).toEqual(['D1 L/probe', 'D2 H/probe']);
  expect(numbers(early)).toEqual(['D2 H/probe']);
});
