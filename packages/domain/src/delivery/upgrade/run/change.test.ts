import { expect, test } from 'vitest';
import { applyStep } from '../../change/machine.ts';
import type { ChangeRecord } from '../../change/rules.ts';
import { aPlan } from '../testing/a-plan.ts';
import { contentOfUpgrade, stepAfterUpgrade } from './change.ts';
import { openUpgrade } from './open.ts';
import { noSites, type UpgradeRecord } from './rules.ts';

const author = { id: 'ann', name: 'Ann' };
const plan = aPlan();
const { record: run } = openUpgrade(
  { tenant: 'north', no: 'U-1', plan, planHash: 'a', author, workflowId: 'u', requestId: 'r' },
  1,
);
const entry: ChangeRecord = {
  ...contentOfUpgrade(run, plan, { sites: ['a'], modules: [], items: [] }, false),
  tenant: 'north',
  no: 'C-1',
  state: 'open',
  author,
  checks: [],
  openedAt: 1,
  updatedAt: 1,
  rev: 1,
};

type Gate = UpgradeRecord['approvals'][number];
const gate = (no: string, state: Gate['state'], planHash = 'a'): Gate => ({
  gate: 'plan',
  attempt: 1,
  no,
  policy: 'change',
  planHash,
  state,
  at: 1,
  mayNotExecute: [],
});
const begun: UpgradeRecord['waves'] = [
  {
    number: 1,
    name: 'all',
    parallel: 2,
    maxFailed: 0,
    soakMs: 0,
    sites: noSites,
    state: 'running',
    startedAt: 5,
  },
];

/** Returns all transitions and the final state. */
const follow = (from: Partial<ChangeRecord>, over: Partial<UpgradeRecord>) => {
  let change = { ...entry, ...from };
  const steps: string[] = [];
  for (;;) {
    const step = stepAfterUpgrade(change, { ...run, ...over });
    if (!step) return [...steps, change.state].join(' ');
    steps.push(step.name);
    if (steps.length > 9) throw new Error(`it never ends: ${steps.join(' ')}`);
    change = applyStep(change, step, 'system', 1);
  }
};

const one = { ...noSites, total: 1 };

test.each<[string, Partial<ChangeRecord>, Partial<UpgradeRecord>, string]>([
  ['nothing is asked for yet', {}, {}, 'open'],
  ['aborted before anything was asked for', {}, { outcome: 'aborted' }, 'withdraw withdrawn'],
  ['its approval is asked for', {}, { approvals: [gate('A', 'pending')] }, 'ask approving'],
  [
    'all of it is heard at once',
    {},
    { approvals: [gate('A', 'executing')], waves: begun },
    'ask grant execute executing',
  ],
  [
    'the plan was edited: signatures for the old one are void',
    { state: 'approved', approval: 'A' },
    { approvals: [gate('A', 'withdrawn')], planHash: 'b' },
    'lapse open',
  ],
  [
    'and the new one is asked for',
    { state: 'approved', approval: 'A' },
    { approvals: [gate('A', 'withdrawn'), gate('B', 'pending', 'b')], planHash: 'b' },
    'lapse ask approving',
  ],
  [
    'a signature is taken back',
    { state: 'approved', approval: 'A' },
    { approvals: [gate('A', 'pending')] },
    'lapse ask approving',
  ],
  [
    'nobody signed in time',
    { state: 'approving', approval: 'A' },
    { approvals: [gate('A', 'expired')] },
    'lapse open',
  ],
  [
    'rejected, and nothing new is asked for',
    { state: 'approving', approval: 'A' },
    { approvals: [gate('A', 'rejected')] },
    'refuse rejected',
  ],
  [
    'somebody opened it for the upgrade, and its own approval is not decided',
    { state: 'approving', approval: 'C-1.change.1' },
    { approvals: [gate('A', 'executing')] },
    'approving',
  ],
  [
    'the remaining waves go by another plan',
    { state: 'executing', approval: 'A' },
    { approvals: [gate('A', 'executing'), gate('B', 'pending', 'b')], planHash: 'b', waves: begun },
    'executing',
  ],
  [
    'some sites have it',
    { state: 'executing' },
    { outcome: 'aborted', waves: begun, sites: { ...one, total: 2, done: 1, skipped: 1 } },
    'verify close closed',
  ],
  [
    'every site was turned back',
    { state: 'executing' },
    { outcome: 'rolled-back', waves: begun, sites: { ...one, 'rolled-back': 1 } },
    'rollback rolled-back',
  ],
])('%s', (_, from, over, expected) => {
  expect(follow(from, over)).toBe(expected);
});

test('a rehearsal whose tests wrote does not claim unchanged data', () => {
  const requirements = [{ tests: [{ kind: 'probe', writes: true }] }];
  expect(contentOfUpgrade(run, { ...plan, requirements }, {}, true).evidence[0].result).toContain(
    'may remain',
  );
});

test('a site left for manual recovery has no verified rollback', () => {
  const sites = { ...one, failed: 1 };
  expect(stepAfterUpgrade({ state: 'executing' }, { ...run, outcome: 'aborted', sites })).toMatchObject({
    result: 'unknown',
  });
});

test('passed checks say so if they cover only some of the sites', () => {
  const noteFor = (done) =>
    stepAfterUpgrade(
      { state: 'executing' },
      { ...run, outcome: 'closed', sites: { ...noSites, total: 2, done } },
      [{ kind: 'data', result: 'pass' }],
    ).checks[0].note;
  expect([noteFor(1), noteFor(2)]).toEqual([expect.stringContaining('Only at 1 of 2 sites'), undefined]);
});
