import { describe, expect, test } from 'vitest';
import { refusalOfNames } from '../upgrade/agent/covered.ts';
import { coverageFrom, listOf, mergeExclusions, shownItems, undecidedIn } from './list.ts';
import { continued } from './model.ts';
import { briefGapLines, reportedCoverage } from './text.ts';

const named = (kind, ...names) => names.map((name) => ({ kind, name }));
const triggers = (...names) => named('objects', ...names).map((item) => ({ ...item, detail: 'trigger' }));
const on = (database, claims = []) => ({ home: { database, server: 's' }, claims });
const aSurvey = (more) => ({
  ...on('erp'),
  customer: 'acme',
  at: 1,
  cover: {},
  items: [],
  unknown: [],
  ...more,
});
const listed = (
  survey,
  { cover, exclude, neighbours = [], peers = [], holdsWriters = true, commands } = {},
) =>
  listOf(
    aSurvey(survey),
    { cover, exclude: mergeExclusions(exclude), holdsWriters, commands },
    { neighbours, peers },
  );
const statesIn = ({ items }) => items.map(({ state }) => state).join(' ');

describe('databases', () => {
  const items = named('databases', 'erp', 'erp_002', 'erp_test', 'erp_test_002');
  const cover = { databases: ['{db}_*'] };
  const general = { databases: ['erp_*'] };

  test.each([
    ['nothing declared', {}, {}, 'covered uncovered uncovered uncovered'],
    [
      'an exclusion',
      {},
      { cover, exclude: { databases: ['*test*', 'erp'] } },
      'covered covered excluded excluded',
    ],
    [
      'a neighbour',
      {},
      { cover, neighbours: [on('erp_test', ['erp_test_*'])] },
      'covered covered otherSite otherSite',
    ],
    [
      'equal claims',
      {},
      { cover: general, neighbours: [on('erp_test', ['erp_*'])] },
      'covered uncovered otherSite uncovered',
    ],
    [
      'a cloned machine',
      {},
      { cover, neighbours: [on('erp', ['erp_*'])] },
      'covered covered covered covered',
    ],
    [
      'a general pattern at staging',
      { ...on('erp_test'), staging: true },
      { cover: general },
      'uncovered uncovered covered uncovered',
    ],
  ])('with %s', (_, survey, declared, states) => {
    expect(statesIn(listed({ items, ...survey }, declared))).toBe(states);
  });

  test('a mistyped name is missing', () => {
    expect(listed({ items, cover: { databases: ['{db}_002', 'erp_02', 'x*'] } }).missing).toEqual(['erp_02']);
  });

  test('so is a name that belongs to another site', () => {
    const survey = { items, cover: { databases: ['erp_test'] } };
    expect(listed(survey, { neighbours: [on('erp_test')] }).missing).toEqual(['erp_test']);
  });

  test('a customer reads only the names of covered ones', () => {
    const list = listed({ items }, { exclude: { databases: ['erp_002'] } });
    expect(JSON.stringify([reportedCoverage(list, 'customer'), briefGapLines(list)])).not.toContain('erp_');
    expect(reportedCoverage(list, 'staff').sentences.join()).toMatch(/erp_002.*erp_test, erp_test_002/);
  });
});

test('what the survey cannot see or hold is a gap', () => {
  const isComplete = (...args) => reportedCoverage(listed(...args), 'staff').isComplete;
  const items = named('accounts', 'mes@%');
  expect(isComplete({ items })).toBe(true);
  expect(isComplete({ items }, { holdsWriters: false })).toBe(false);
  expect(isComplete({ items }, { holdsWriters: false, exclude: { accounts: ['mes'] } })).toBe(true);
  expect(isComplete({ items: [{ ...items[0], obstacle: 'serverWide' }] })).toBe(false);
  expect(isComplete({ unknown: [{ kind: 'accounts', needs: 'SELECT' }] })).toBe(false);
});

test.each([
  ['no peer', [], undefined],
  ['a peer that saw too little', [{ customer: 'bohai', unknown: [{ kind: 'objects' }] }], undefined],
  ['staging', [{ staging: true, items: triggers('a') }], ['trigger b']],
  [
    'a staging copy and another customer',
    [
      { staging: true, items: triggers('a', 'b') },
      { customer: 'bohai', items: triggers('a') },
    ],
    ['trigger b'],
  ],
])('the customer’s own objects, with %s', (_, peers, own) => {
  const list = listed({ items: triggers('a', 'b') }, { peers: peers.map(aSurvey) });
  expect(list.knowsOwnObjects ? coverageFrom(list, mergeExclusions()).ownObjects : undefined).toEqual(own);
});

test('what a migration left in the database is not the customer’s own', () => {
  const ours = [
    'perennial_delivery',
    'perennial_delivered_rows.PRIMARY',
    'perennial_removed_rows',
    'perennial_change_m1001',
    'lot.perennial_m1001_0123456789_insert',
    'lot.perennial_frozen',
    'perennial',
    'perennial.quarantine.quarantine_pkey',
  ];
  const items = triggers('a', ...ours, 'perennial_plants');
  const list = listed({ items }, { peers: [aSurvey({ staging: true, items: triggers('a') })] });
  expect(list.items.map(({ name }) => name)).toEqual(['perennial_plants']);
  expect(coverageFrom(list, mergeExclusions()).ownObjects).toEqual(['trigger perennial_plants']);
});

test('an item stays new for 30 days, and an outage forgets nothing', () => {
  const at = Date.UTC(2026, 0, 1);
  const items = named('databases', 'erp', 'erp_002');
  const survey = [
    { items: items.slice(0, 1) },
    { items, at },
    { home: undefined, unknown: [{ kind: 'databases', error: 'down' }] },
  ]
    .map(aSurvey)
    .reduce(continued);
  const newAt = (now) => shownItems(listed(survey), now).flatMap(({ name, isNew }) => (isNew ? name : []));
  expect([newAt(Date.UTC(2026, 0, 30)), newAt(Date.UTC(2026, 1, 1))]).toEqual([['erp_002'], []]);
  expect(statesIn(listed(survey))).toBe('covered uncovered');
});

test.each([
  [{ PERENNIAL_DATABASES: 'erp\nerp_002\nbooks', PERENNIAL_FILES: 'app.conf' }, undefined],
  [{ PERENNIAL_DATABASES: 'payroll' }, 'payroll'],
  [{ PERENNIAL_FILES: '../other/app.conf' }, '../other/app.conf'],
  [{ PERENNIAL_FILES: '/etc/app.conf' }, '/etc/app.conf'],
  [{ PERENNIAL_LINKS: 'upload/2025' }, 'upload/2025'],
])('an agent that is sent %j refuses %s', (env, name) => {
  const plan = { data: { cover: { databases: ['{db}_*'], files: ['*.conf'] } } };
  const file = { secrets: { DATABASE_URL: 'mysql://a@localhost/erp' }, cover: { databases: ['books'] } };
  expect(refusalOfNames({ kind: 'execute', order: { env } }, plan, file)?.split(' ')[0]).toBe(name);
});

test.each([
  [{}, ['erp_002', 'mes_writer@%']],
  [{ exclude: { databases: ['erp_002'] }, commands: ['me'] }, ['mes_writer@%']],
  [{ cover: { databases: ['erp_002'] }, commands: ['mes'] }, []],
  [{ exclude: { databases: ['*'], accounts: ['mes_writer'] } }, []],
])('with %j, an upgrade waits for a decision on %j', (declared, names) => {
  const items = [
    ...named('databases', 'erp', 'erp_002'),
    { kind: 'accounts', name: 'root@localhost', obstacle: 'serverWide' },
    { kind: 'accounts', name: 'mes_writer@%', obstacle: 'noPrivilege' },
    { kind: 'accounts', name: 'edi@%' },
    { kind: 'jobs', name: 'cron:logrotate', obstacle: 'outsideDatabase' },
  ];
  expect(undecidedIn(listed({ items }, declared)).map(({ name }) => name)).toEqual(names);
});
