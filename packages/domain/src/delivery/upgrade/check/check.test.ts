import { expect, test } from 'vitest';
import type { Freeze } from '../../freeze/rules.ts';
import { aRelease } from '../../release/testing/a-release.ts';
import type { UpgradePlan } from '../plan/rules.ts';
import { aPlan } from '../testing/a-plan.ts';
import { aSite, monday, theFacts } from '../testing/facts.ts';
import { checkUpgrade } from './check.ts';
import type { UpgradeFacts } from './facts.ts';

const hour = 3_600_000;
const found = (plan: Partial<UpgradePlan>, facts: Partial<UpgradeFacts> = {}): string[] =>
  checkUpgrade(aPlan(plan), theFacts(facts)).map(({ level, path, code }) => `${level} ${path} ${code}`);

const staging = aSite('staging', { staging: true });
const bohai = aSite('bohai-tianjin');
const fleetWith = (over: Parameters<typeof aSite>[1]) => [aSite('acme-shanghai', over), bohai, staging];
const release = (over: Parameters<typeof aRelease>[0]) =>
  aRelease({ version: '1.1.0', from: '^1.0.0', ...over });
const oneWay = { id: 'lots', title: 'Lots', reversible: false };
const step = { id: 'x', run: 'x', undo: 'x', timeoutMs: 1 };
const recipe = { backup: step, restoreCheck: step, apply: [step], migrate: [] };
const freeze: Freeze = {
  id: 'spring',
  name: { zh: '春节', en: 'Spring Festival' },
  when: { kind: 'span', from: '2026-01-06', to: '2026-01-07' },
  emergency: true,
};
const tuesday = '2026-01-06T22:00:00+08:00';
const emergency = { risk: 'emergency', approvals: { passFreeze: 'fleet' } } as const;
const acme = { select: { sites: ['acme-shanghai'] } };
const change = (risk: 'standard' | 'normal' | 'major', state: 'open' | 'withdrawn' = 'open') => ({
  change: { no: 'C-1', entry: { kind: 'configuration' as const, risk, state } },
});

test('a valid plan has no findings', () => {
  expect(found({})).toEqual([]);
  expect(found({ ...acme, startAt: tuesday }, change('normal'))).toEqual([]);
});

test.each<[string, Partial<UpgradePlan>, Partial<UpgradeFacts>, string[]]>([
  ['a site', { select: { sites: ['acme-shangai', 'bohai-tianjin'] } }, {}, ['error /select/sites/0 unknown']],
  ['a customer', { select: { customers: ['acme', 'bhai'] } }, {}, ['error /select/customers/1 unknown']],
  ['the site of the rehearsal', { rehearsal: { site: 'stage' } }, {}, ['error /rehearsal/site unknown']],
  ['a product', { release: { product: 'epr', version: '1.1.0' } }, {}, ['error /release/product unknown']],
  ['a version', { release: { product: 'erp', version: '1.1.1' } }, {}, ['error /release/version unknown']],
])('%s that no register has is unknown', (_, plan, facts, expected) => {
  expect(found(plan, facts)).toEqual(expect.arrayContaining(expected));
});

test.each<[string, Partial<UpgradePlan>, Partial<UpgradeFacts>, string[]]>([
  ['a withdrawn release', {}, { releases: [release({ state: 'withdrawn' })] }, ['error /release state']],
  [
    'a site whose version is too old',
    {},
    { sites: fleetWith({ inventory: { installed: [{ product: 'erp', version: '0.9.0' }] } }) },
    ['error /select/sites/0 from', 'warning /rehearsal/site rehearsal'],
  ],
  [
    'a database that is too old',
    {},
    {
      releases: [release({ platforms: [{ name: 'postgresql', range: '>=16' }] })],
      sites: ['acme-shanghai', 'bohai-tianjin', 'staging'].map((id, i) =>
        aSite(id, {
          staging: id === 'staging',
          inventory: { platforms: [{ name: 'postgresql', version: `1${5 + i}` }] },
        }),
      ),
    },
    ['error /select/sites/0 platform'],
  ],
  [
    'a site nobody can reach',
    {},
    { sites: fleetWith({ hasTarget: false }) },
    ['error /select/sites/0 target'],
  ],
  [
    'a check that has no address at a site',
    {},
    { sites: fleetWith({ addresses: ['url'] }) },
    ['error /invariants/0/probe address'],
  ],
  [
    'a rehearsal in production',
    { ...acme, rehearsal: { site: 'bohai-tianjin' } },
    {},
    ['error /rehearsal/site productive'],
  ],
  ['a site in no wave', { waves: [{ name: 'one', take: { count: 1 } }] }, {}, ['error /waves left']],
  [
    'a wave without sites',
    {
      waves: [
        { name: 'all', take: { percent: 100 } },
        { name: 'none', take: { count: 1 } },
      ],
    },
    {},
    ['error /waves/1/take empty'],
  ],
  ['nobody at all', { select: { sites: ['staging'], except: ['staging'] } }, {}, ['error /select nobody']],
  [
    'a migration without a way back',
    { recipe },
    { releases: [release({ migrations: [oneWay] })] },
    ['error /recipe/snapshot rollback'],
  ],
  [
    'a step without a way back',
    { recipe: { ...recipe, apply: [{ id: 'x', run: 'x', timeoutMs: 1 }] } },
    {},
    ['error /recipe/apply/0/undo rollback'],
  ],
  ['a role nobody holds', {}, { holders: [{ person: 'li', role: 'lead' }] }, ['error /approvals/plan role']],
  ['a signature of the author', {}, { author: 'qian' }, ['error /approvals/plan role']],
  [
    'an owner of another customer',
    { select: { sites: ['bohai-tianjin'] } },
    {},
    ['error /approvals/plan role'],
  ],
  [
    'a major one without its lead',
    { ...acme, risk: 'major' },
    { author: 'li' },
    ['error /approvals/plan role'],
  ],
  [
    'an emergency that would pass its review by',
    { ...acme, risk: 'emergency', approvals: { plan: 'two-of-three' } },
    {},
    ['error /approvals/plan policy'],
  ],
  ['too few signatures', { ...acme, approvals: { plan: 'fix' } }, {}, ['error /approvals/plan policy']],
  [
    'a window shorter than what was rehearsed',
    acme,
    { rehearsedMs: 5 * hour },
    ['error /select/sites/0 window'],
  ],
  [
    'a site without windows',
    {},
    { sites: fleetWith({ schedule: { windows: { timeZone: 'UTC', weekly: [], extra: [] } } }) },
    ['error /select/sites/0 window'],
  ],
  [
    'a start within a freeze',
    { startAt: tuesday },
    { sites: fleetWith({ schedule: { freezes: [freeze] } }) },
    ['error /startAt freeze'],
  ],
  [
    'a start before the end of the notice period',
    { startAt: tuesday },
    { noticeUntil: { acme: Date.parse(tuesday) + 1, bohai: Date.parse(tuesday) } },
    ['error /startAt notice'],
  ],
  ['no change record', {}, { change: { no: 'C-9' } }, ['error  change']],
  ['a change record that is over', {}, change('normal', 'withdrawn'), ['error  change']],
  ['a change record of a lower class', {}, change('standard'), ['error /risk risk']],
])('%s is found', (_, plan, facts, expected) => {
  expect(found(plan, facts)).toEqual(expected);
});

test('one person with two roles is one signature', () => {
  const both = (['qa', 'lead'] as const).map((role) => ({ person: 'li', role }));
  expect(checkUpgrade(aPlan({}), theFacts({ holders: both }))).toMatchObject([
    {
      level: 'error',
      code: 'role',
      message: expect.stringContaining('needed for another of its signatures'),
    },
  ]);
  expect(found({}, { holders: [...both, { person: 'qian', role: 'qa' }] })).toEqual([]);
});

test.each(['normal', 'major', 'emergency'])(
  'the only lead’s %s plan passes under the small-team preset',
  (risk) => {
    const holders = ['lead', 'qa', 'project-manager'].map((role) => ({ person: role, role }));
    expect(found({ risk }, { holders, author: 'lead' })).toContain('error /approvals/plan role');
    expect(found({ risk }, { holders, author: 'lead', smallTeam: true })).toEqual([]);
  },
);

test('warns if no reviewer is left besides the signers of an emergency', () => {
  const holders = theFacts().holders.filter(({ role }) => role !== 'security-administrator');
  const warned = ['warning /approvals/plan review'];
  expect(found({ risk: 'emergency' }, { holders })).toEqual(warned);
  expect(found({ risk: 'emergency' }, { author: 'sun' })).toEqual(warned);
  // With a single customer, its owner is the third person.
  expect(found({ ...acme, risk: 'emergency' }, { holders })).toEqual([]);
  expect(found({}, { holders })).toEqual([]);
});

test('finds dependency cycles and unreleased dependencies', () => {
  const needs = (product: string) => ({ dependsOn: [{ product, range: '*' }] });
  const round = [
    release(needs('portal')),
    aRelease({ product: 'portal', version: '2.0.0', ...needs('erp') }),
  ];
  expect(found({}, { releases: round })).toContain('error /release cycle');
  expect(found({}, { releases: [release(needs('portal'))] })).toContain('error /release unmet');
});

test('an emergency delayed by a freeze gets advice on overriding it', () => {
  const now = Date.parse(tuesday);
  const held = { now, sites: fleetWith({ schedule: { freezes: [freeze] } }) };
  expect(found({ risk: 'emergency' }, held)).toEqual(['warning /approvals/passFreeze freeze']);
  expect(found(emergency, held)).toEqual([]);
  expect(found({}, held)).toEqual([]);
});

test('an emergency with its signatures passes a freeze that lets one in', () => {
  const facts = { sites: fleetWith({ schedule: { freezes: [freeze] } }) };
  expect(found({ startAt: tuesday, ...emergency }, facts)).toEqual([]);
  const strict = { sites: fleetWith({ schedule: { freezes: [{ ...freeze, emergency: false }] } }) };
  expect(found({ startAt: tuesday, ...emergency }, strict)).toEqual(['error /startAt freeze']);
});

test('a site that has begun is not revalidated against the master data', () => {
  const sites = fleetWith({ inventory: { installed: [{ product: 'erp', version: '1.1.0' }] } });
  expect(found({}, { sites })).toContain('error /select/sites/0 installed');
  expect(found({}, { sites, begun: ['acme-shanghai'] })).toEqual([]);
});

test('where all sites have begun, a plan is for those that did not get the release', () => {
  const plan = { select: { sites: ['acme-shanghai'] } };
  const begun = ['acme-shanghai'];
  expect(found(plan, { begun })).toEqual([]);
  const sites = fleetWith({ inventory: { installed: [{ product: 'erp', version: '1.1.0' }] } });
  expect(found(plan, { sites, begun })).toEqual(['error /select nobody']);
});

test('everything comes at once, with its line, in both languages, with what to do', () => {
  const { release: _, ...rest } = aPlan({
    select: { sites: ['nowhere', 'acme-shanghai'] },
    startAt: tuesday,
  });
  const facts = theFacts({ noticeUntil: { acme: monday + 400 * hour }, holders: [], change: { no: 'C-9' } });
  const all = {
    ...rest,
    release: { product: 'erp', version: '1.1.0' },
    recipe: { ...recipe, drain: { ...step, undo: '' } },
  };
  const findings = checkUpgrade(all, facts, (path) => path.length + 1);
  expect(findings.map(({ code }) => code).toSorted()).toEqual([
    'change',
    'notice',
    'role',
    'role',
    'unknown',
  ]);
  for (const { line, message, remedy, ...codes } of findings) {
    expect(line).toBeGreaterThan(0);
    expect(`${message}${remedy}`).toMatch(/^[\x20-\x7e’]+$/);
    expect(codes).toMatchObject({ messageCode: expect.any(String), remedyCode: expect.any(String) });
  }
  expect(findings.find(({ code }) => code === 'notice')?.remedy).toContain('2026-01-22T01:00');
});
