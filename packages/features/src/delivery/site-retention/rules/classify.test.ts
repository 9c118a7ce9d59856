import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aSite } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { expect, test } from 'vitest';
import { classify } from './classify.ts';
import { leftoversOf } from './leftovers.ts';

const day = 86_400_000;

const past = (
  n,
  { kind = 'backup', location = `/b/plant/U-${n}/backup-1`, isOpen = false, product = 'erp', ...over } = {},
) => {
  const record = aSite({
    upgrade: `U-${n}`,
    planHash: `h${n}`,
    to: `${n}.0.0`,
    outcome: 'done',
    begun: ['install'],
    openedAt: n,
    updatedAt: 0,
    ...over,
  });
  const { upgrade, planHash } = record;
  return { record, product, isOpen, leftovers: [{ upgrade, planHash, kind, location, madeAt: n }] };
};
const copy = { kind: 'safetyCopy' };
const staging = { site: { staging: true } };
const undone = (verdict) => ({ outcome: 'rolled-back', rollback: { verdict } });

test.each([
  ['due', {}, {}],
  ['off', {}, { site: { retention: undefined } }],
  ['legalHold', {}, { isOnHold: true }],
  ['unmanaged', { location: '/b/nightly.sql' }, {}],
  ['unmanaged', { location: '/b/other/U-1/backup-1' }, {}],
  ['unmanaged', { customer: 'bohai' }, {}],
  ['unresolved', { isOpen: true }, {}],
  ['unresolved', { outcome: undefined }, {}],
  ['unresolved', { outcome: 'failed' }, {}],
  ['unresolved', { outcome: 'skipped' }, {}],
  ['unresolved', { heldRollback: {} }, {}],
  ['unresolved', { writerHolds: [{ from: 1 }] }, {}],
  ['unresolved', undone('failed'), { later: [undone('passed')] }],
  ['due', undone('failed'), {}],
  ['unresolved', {}, { later: [{}, { outcome: undefined }] }],
  ['reversible', {}, { site: { retention: { days: 1, upgrades: 2 } } }],
  ['reversible', {}, { later: [undone('passed')] }],
  ['reversible', {}, { later: [{ product: 'wms' }] }],
  ['reversible', {}, { site: { installed: [{ product: 'erp', version: '1.0.0' }] } }],
  ['reversible', { kind: 'artifacts' }, {}],
  ['reversible', { kind: 'artifacts', ...undone('passed') }, { later: [{ planHash: 'h1' }] }],
  ['newest', {}, { later: [{ location: '/b/nightly.sql' }] }],
  ['recent', {}, { now: day - 1 }],
  ['needsConsent', { ...copy, location: '/b/plant/U-1/safety-copy/backup-2' }, {}],
  ['needsConsent', copy, staging],
  ['needsConsent', { ...copy, wave: 0 }, {}],
  ['needsConsent', { ...copy, wave: 0, rollbacks: [{ loss: { tables: [{}] } }] }, staging],
  ['due', { ...copy, wave: 0 }, staging],
])('%s: %j with %j', (state, first, { site, later = [{}], ...facts }) => {
  const [item] = classify({
    site: { id: 'plant', customer: 'acme', retention: { days: 1, upgrades: 1 }, ...site },
    history: [first, ...later].map((over, i) => past(i + 1, over)),
    now: day,
    ...facts,
  });
  expect(item.state).toBe(state);
});

test('a backup that an earlier release made for a rollback is a safety copy', () => {
  const plan = aPlan();
  const evidence = [1, 5, 9].map((at) => ({
    what: `run ${plan.recipe.backup.id}`,
    at,
    results: [{ verdict: 'passed', evidence: `backup=/b/backup-${at}` }],
  }));
  const record = aSite({ rollback: { calledAt: 4, endedAt: 6, loss: { backup: '/b/backup-9' } } });
  expect(leftoversOf(record, plan, evidence).map(({ kind }) => kind)).toEqual([
    'backup',
    'safetyCopy',
    'safetyCopy',
  ]);
});
