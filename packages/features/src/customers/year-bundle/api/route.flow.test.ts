import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { personRow } from '@perennial/domain/customers/register/schema';
import { openPrinter } from '@perennial/report-layout/page/printer';
import { createLogger } from '@perennial/service-kit/logger';
import { withClient } from '@perennial/store/core/bulk-client';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { withdrawnImport } from '../../../desk/ticket-import/testing/withdrawn-import.ts';
import { sealOnce } from '../../../platform/audit/actions/sealer.ts';
import { reviewSite } from '../../../prevention/monitor/actions/review.ts';
import { followSignature } from '../../../quality/revalidation/actions/sign.ts';
import { aSpec, upgraded } from '../../../quality/revalidation/testing/facts.ts';
import { storedRevalidation } from '../../../quality/revalidation/testing/stored.ts';
import { openFebruary } from '../../../testing/february.ts';
import { auditGrant } from '../../../testing/world.ts';
import { submitReview } from '../../annual-review/actions/submit.ts';
import { followRenewal } from '../../renewal/actions/follow.ts';

const master = randomBytes(32);
const scratch = mkdtempSync(join(tmpdir(), 'perennial-year-'));
const quarter = '2026-02-15..2026-05-14';
let t: Awaited<ReturnType<typeof openFebruary>>;
let [bundle, scan] = ['', ''];

// Only one export pays for a browser.
const print = vi.fn(() => Promise.reject(new Error('no browser')));

const ask = (as) =>
  t.world.app.request('/v1/contract-years/feb.2026/export?lang=en', {
    headers: { authorization: `Bearer ${t.secretOf(as)}` },
  });
const exported = async (as) => {
  const response = await ask(as);
  expect(response.status).toBe(200);
  const dir = mkdtempSync(join(scratch, 'b-'));
  execFileSync('tar', ['-xzm', '-C', dir], { input: await response.bytes() });
  return dir;
};
const verify = (dir) => {
  const { status, stdout, stderr } = spawnSync('python3', [join(dir, 'verify.py')], { encoding: 'utf8' });
  return { status, said: stdout + stderr };
};
const read = (dir, path) => readFileSync(join(dir, path), 'utf8');
const copy = () => {
  const dir = mkdtempSync(join(scratch, 'c-'));
  cpSync(bundle, dir, { recursive: true });
  return dir;
};

beforeAll(async () => {
  t = await openFebruary(() => ({
    master,
    print,
    tryCheck: async () => ({ at: 0, tookMs: 1, outcome: 'ok', evidence: '' }),
  }));
  const { store, scope } = t;
  // The sealer runs in another process; here it takes a turn after each export.
  const { note } = store.exports;
  vi.spyOn(store.exports, 'note').mockImplementation(async (...args) => {
    await note(...args);
    while (
      (await sealOnce({ seals: store.seals, master, logger: createLogger('intake', 'silent') }, 'one')) > 0
    );
  });
  for (const minutes of [10, 90, 90, 90]) await t.answeredAfter(minutes);
  await t.post('tickets/T-1001/updates', { text: 'between us', visibility: 'internal' });
  await t.answeredAfter(90, { site: 'bohai-tianjin' });
  await withdrawnImport(t, 'acme-shanghai');
  const { sha256 } = await store.attachments.put(scope, {
    bytes: Buffer.from('a scan'),
    type: 'text/html',
    name: '../<b>.html',
  });
  scan = `files/${sha256}.bin`;
  const words = { title: '<i>FEFO</i>', reason: 'expiry', impact: 'picking', rollbackPlan: 'set it back' };
  await t.post('changes', {
    ...words,
    kind: 'configuration',
    risk: 'normal',
    sites: ['acme-shanghai'],
    evidence: [{ what: 'trial', result: 'fine', attachments: [sha256] }],
  });
  await t.post('contracts/feb/payments', { amount: 2_000_000, paidOn: '2026-02-28', reference: 'bank 1' });
  const web = { name: 'Web', probe: { how: 'http', url: 'site:/' }, level: 'none' };
  expect(await t.say('lei', 'PUT', '/v1/sites/acme-shanghai/monitors/web?reason=new', web)).toMatchObject({
    status: 200,
  });
  const since = t.world.clock.now;
  for (const [minute, verdict] of ['up', 'up', 'down', 'down', 'down', 'down', 'up', 'up', 'up'].entries()) {
    const [at, of] = [since + minute * 60_000, { tenant: 'north', site: 'acme-shanghai' }];
    t.world.clock.now = at + 100;
    await store.monitors.record([{ ...of, id: 'web', results: [{ at, verdict, tookMs: 1, evidence: '' }] }]);
    await reviewSite(t.deps, { ...of, from: since });
  }
  const site = await store.registers.get(scope, 'sites', 'acme-shanghai');
  await store.registers.put(scope, 'sites', [{ ...site, name: 'Shanghai plant' }], 'renamed');
  const pack = await storedRevalidation(
    store,
    scope,
    'acme-shanghai',
    { requirements: [aSpec('URS-1', 'high')] },
    since,
  );
  await pack.changeSite(upgraded(since));
  const { editions } = await t.post(`revalidations/${pack.no}/submit`, { remark: 'the plant is closed' });
  await t.sign(editions[0].approval);
  await followSignature(t.deps, await store.revalidations.get(scope, pack.no));
  // After the year, so that the log entries of these lie outside its range.
  t.goTo('2027-02-20');
  await store.quarterlyReports.seal(scope, { contract: 'feb', period: quarter });
  await t.sign((await t.post('contracts/feb/statement', { period: quarter })).approval);
  await t.signed(await submitReview(t.deps, scope, 'feb.2026', { benefits: [], plan: [], options: [] }), [
    'pam',
    'owen',
  ]);
  bundle = await exported('owen');
});
afterAll(async () => {
  rmSync(scratch, { recursive: true });
  await t.close();
});

test('the verifier recomputes the year’s totals, which are those of the signed review', () => {
  expect(verify(bundle).said.match(/note: .*/g)).toEqual([expect.stringMatching(/T-1006.*withdrawn/)]);
  const totals = [
    'attainment: 1 of 4 targets met',
    'availability: inconclusive, measured for 0.0 % of the time',
    'credits: 50000 minor units of CNY',
    'balance: 9950000 minor units of CNY',
  ];
  expect(verify(bundle)).toEqual({ status: 0, said: expect.stringContaining(totals.join('\n')) });
});

test('a revalidation pack comes with its page and matrix, and its signature vouches for it', () => {
  const { files, finalised } = JSON.parse(read(bundle, 'year.json'));
  expect(finalised).toContain('reports/RV-1001-e1.json');
  expect(Object.keys(files)).toContain('reports/RV-1001-e1.xlsx');
  expect(read(bundle, 'reports/RV-1001-e1.html')).toContain('Not passed: evidence is incomplete');
});

test('a pack has its PDF, which the verifier covers, or the index says that it is missing', async () => {
  expect(read(bundle, 'index.html')).toContain('The PDF could not be made');
  const printer = openPrinter();
  onTestFinished(printer.close);
  print.mockImplementationOnce(printer.print);
  const [dir, path] = [await exported('owen'), 'reports/RV-1001-e1.pdf'];
  expect(read(dir, path)).toMatch(/^%PDF.*NotoSansSC/s);
  expect(read(dir, 'index.html')).toContain(`href="./${path}"`);
  expect(verify(dir).status).toBe(0);
  writeFileSync(join(dir, path), '%PDF');
  expect(verify(dir)).toEqual({ status: 1, said: expect.stringContaining(path) });
});

test('the index links to each file, and users’ text stays text', () => {
  const index = read(bundle, 'index.html');
  const links = [...index.matchAll(/href="\.\/([^"]+)"/g)].map(([, path]) => path);
  expect(links).toEqual(
    expect.arrayContaining(['contract/v1.json', `reports/${quarter}.html`, 'statements/ST-1001.html', scan]),
  );
  for (const path of links) expect(read(bundle, path)).not.toBe('');
  expect(index).toMatch(/Printed pam.*Printed owen/);
  expect(JSON.parse(read(bundle, 'proofs.json'))['reports/AR-1001.json']).toHaveLength(2);
  expect(index).toContain('&lt;i&gt;FEFO');
});

test('the contract, the changes and the tickets are pages that name things', async () => {
  const { name } = await t.store.registers.get(t.scope, 'customers', 'acme');
  const { title } = (await t.store.tickets.get(t.scope, 'T-1002')).record;
  expect(read(bundle, 'index.html')).toContain(`<h1>Evidence of the contract year 2026<span>${name}<`);
  expect(read(bundle, 'contract/v1.html')).toMatch(/¥120,000.00.*Quarterly.*P1.*¥200.00.*At most ¥500.00/s);
  expect(read(bundle, 'changes/C-1001.html')).toMatch(/&lt;i&gt;FEFO.*expiry.*picking.*set it back.*trial/s);
  expect(read(bundle, 'changes/C-1001.html')).toContain('<dd>Shanghai plant</dd>');
  expect(read(bundle, 'records/tickets.html')).toContain(title);
  expect(read(bundle, 'records/targets.html').match(/tone bad/g)).toHaveLength(3);
});

test('a lead’s export has nothing of another customer, and no internal note', async () => {
  const files = readdirSync(await exported('lei'), { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  );
  expect(
    files.filter(({ parentPath, name }) => /bohai|T-1005|between us/.test(read(parentPath, name))),
  ).toEqual([]);
  expect((await ask('bo')).status).toBe(404);
});

test.each([
  ['totals.json', '9950000', '9950001', 'balance: totals.json says 9950001, the records give 9950000'],
  ['totals.json', /"percent": [\d.]+/, '"percent": 100', 'availability: totals.json says 100'],
  ['records/targets.json', '"met"', '"breached"', 'response met: totals.json says 1, the records give 0'],
  [
    'contract/v1.json',
    '"fixed":20000',
    '"fixed":100',
    'credits: totals.json says 50000, the records give 300',
  ],
  ['statements/ST-1001.json', '950000', '1', 'ST-1001.json says 1, its lines give 950000'],
  ['records/credits.json', '[', '', 'records cannot be read'],
])('a change to %s names the file and the total', (path, from, to, named) => {
  const dir = copy();
  writeFileSync(join(dir, path), read(dir, path).replace(from, to));
  const { status, said } = verify(dir);
  expect(status).toBe(1);
  expect(said).toContain(`${path}: it is not the file that was made`);
  expect(said).toContain(named);
});

/** As an exporter that writes wrong records would leave it: no hash gives it away. */
const findingsWith = (edits) => {
  const dir = copy();
  for (const [path, edit] of Object.entries(edits))
    writeFileSync(join(dir, path), JSON.stringify(edit(JSON.parse(read(dir, path)))));
  const script =
    'from verify_year import Year; y = Year("."); print(*(y.wrong_totals() or y.summary()), sep="\\n")';
  return execFileSync('python3', ['-c', script], { cwd: dir, encoding: 'utf8' });
};
const onlyMet = {
  'records/targets.json': (all) => all.filter(({ outcome }) => outcome === 'met'),
  'totals.json': (totals) => ({
    ...totals,
    attainment: totals.attainment.map((row) => ({ ...row, due: row.met })),
  }),
};

test.each([
  [
    /omit that T-1002 breached its response target.*T-1004.*due: totals.json says 1, the records give 4/s,
    onlyMet,
  ],
  [
    /omit that T-1001 met.*T-1002 breached/s,
    { 'records/targets.json': () => [], 'records/tickets.json': () => [] },
  ],
  [
    /T-1002 met its response target, but the log does not/,
    { 'records/targets.json': (all) => all.map((one) => ({ ...one, outcome: 'met', stoppedAt: 1 })) },
  ],
  [
    /T-9 is in the records, but not in the log/,
    { 'records/targets.json': (all) => [...all, { ...all[0], ticket: 'T-9' }] },
  ],
  [
    /omit the outage of acme-shanghai/,
    { 'records/availability.json': (all) => JSON.parse(JSON.stringify(all).replace('down', 'up')) },
  ],
  [/omit the outage of acme-shanghai/, { 'records/availability.json': (all) => ({ ...all, sites: [] }) }],
  [
    /omit T-1004\S+, for 10000/,
    { 'records/credits.json': (all) => all.filter(({ id }) => !id.includes('T-1004')) },
  ],
  [
    /have 0 for T-1002\S+, the log has 20000/,
    { 'records/credits.json': (all) => all.map((one) => ({ ...one, state: 'waived' })) },
  ],
  [
    /omit -2000000 of the logged payment entries of 2026-02-28/,
    {
      'records/account.json': (all) => ({
        ...all,
        lines: all.lines.filter(({ kind }) => kind !== 'payment'),
      }),
    },
  ],
])('the log exposes wrong records: %s', (named, edits) => {
  expect(findingsWith(edits)).toMatch(named);
});

test('the log has the start and the end of an outage, and the verifier says what it cannot prove', async () => {
  const { items } = await t.store.audit.list(t.scope, { stream: 'outage/acme-shanghai', limit: 9 });
  expect(items.map(({ event }) => event.action)).toEqual(['outage.began', 'outage.ended']);
  const { said } = verify(bundle);
  expect(said).toContain('a bundle cannot prove what was never logged');
  expect(said).not.toContain('taken as recorded');
});

test('an outage of a site that another contract covers is no omission', () => {
  const notCovered = { 'acme-shanghai': [{ from: 0, to: t.world.clock.now }] };
  expect(JSON.parse(read(bundle, 'records/availability.json')).notCovered['acme-shanghai']).toEqual([]);
  expect(
    findingsWith({ 'records/availability.json': (all) => ({ ...all, sites: [], notCovered }) }),
  ).not.toContain('omit');
});

test('attainment names the day on which records begin', () => {
  const unmeasured = { recordsFrom: '2026-03-01', coverage: {} };
  expect(findingsWith({ 'totals.json': (all) => ({ ...all, unmeasured }) })).toContain(
    'met since 2026-03-01; earlier',
  );
});

test('an older bundle verifies, and a breach that a later event may have withdrawn is noted', () => {
  const older = { 'year.json': ({ dueBefore, ...rest }) => rest };
  expect(findingsWith(older)).toMatch(/1 of 4 targets met.*taken as recorded: the account/s);
  expect(findingsWith({ ...older, ...onlyMet })).toContain('note: attainment: the records omit that T-1002');
});

test('an event from outside the year must be the sealed one', async () => {
  const { eventsOf } = t.store.customerLog;
  const spy = vi
    .spyOn(t.store.customerLog, 'eventsOf')
    .mockImplementation(async (...args) => (await eventsOf(...args)).map((one) => ({ ...one, leaf: 0 })));
  expect(verify(await exported('owen')).said).toContain(
    'related.json: it is not what the audit log recorded',
  );
  spy.mockRestore();
});

test('a payment during the export is named, and fails nothing', async () => {
  const { rangeOf } = t.store.seals;
  vi.spyOn(t.store.seals, 'rangeOf').mockImplementationOnce(async (...args) => {
    await t.post('contracts/feb/payments', { amount: 1, paidOn: '2026-09-01', reference: 'bank 9' });
    return rangeOf(...args);
  });
  expect(verify(await exported('owen'))).toEqual({
    status: 0,
    said: expect.stringContaining('ledger/acme, which changed during the export'),
  });
});

test('each changed, added or missing file is named', () => {
  const dir = copy();
  for (const path of [scan, 'index.html', 'reports/extra.html']) writeFileSync(join(dir, path), 'other');
  const { said } = verify(dir);
  for (const path of [scan, 'index.html', 'reports/extra.html']) expect(said).toContain(`${path}: it`);
  const without = copy();
  rmSync(join(without, 'year.json'));
  expect(verify(without)).toEqual({ status: 2, said: 'cannot be judged: year.json is not there\n' });
});

test('an auditor needs a grant for the whole year', async () => {
  const grant = (from) =>
    t.store.auditGrants.create(t.scope, { ...auditGrant('aud', t.world.clock.now), from: Date.parse(from) });
  await grant('2026-06-01');
  expect((await ask('aud')).status).toBe(403);
  await expect(t.get(`contracts/feb/statement?period=${quarter}`, 'aud')).rejects.toThrow('auth.forbidden');
  t.goTo('2027-02-22');
  await grant('2026-01-01');
  expect(verify(await exported('aud')).status).toBe(0);
  for (const path of [
    'contract-years/feb.2026',
    'contracts/feb/statement',
    'annual-reviews',
    'problems',
    'visits',
    'remote-sessions',
  ])
    expect([path, (await t.say('aud', 'GET', `/v1/${path}`)).status]).toEqual([path, 200]);
});

test('a contract whose counterpart was erased verifies with a note, but not one whose counterpart was edited', async () => {
  const { store, scope } = t;
  const her = { name: 'Ottilie', email: 'ottilie@acme.example', phone: '13500004444' };
  const counterparts = [{ module: '*', vendor: { person: 'lei' }, customer: her }];
  const { file } = await t.get('contracts/feb/source', 'lei');
  await t.post('contracts?reason=counterpart', { ...file, title: 'Support', counterparts });
  const edited = (change) =>
    withClient(t.world.uri, async (client) => {
      const [contracts, filter] = [client.db().collection('contracts'), { id: 'feb', version: 2 }];
      const stored = await contracts.findOne(filter);
      await contracts.updateOne(filter, change);
      const result = verify(await exported('owen'));
      await contracts.replaceOne(filter, stored);
      return result;
    });
  const forged = {
    status: 1,
    said: expect.stringContaining('contract/v2.json: it is not what the audit log'),
  };
  expect(await edited({ $set: { 'contract.counterparts.0.customer.email': 'x@acme.example' } })).toEqual(
    forged,
  );

  await store.registers.put(
    scope,
    'people',
    [personRow.parse({ id: 'ov', name: her.name, customer: 'acme', contacts: { email: her.email } })],
    'known',
  );
  const by = (id) => ({
    ...scope,
    actor: { id, kind: 'person', role: 'administrator', roles: ['administrator'] },
  });
  await store.erasures.ask(by('one'), 'ov', 'written request');
  await store.erasures.confirm(by('two'), 'ov');
  for (let job = await store.erasures.pending('north', 'ov'); job;)
    job = await store.erasures.page(job, 30_000);
  const dir = await exported('owen');
  expect(read(dir, 'contract/v2.json')).not.toMatch(/Ottilie|ottilie@|135/);
  expect(verify(dir)).toEqual({ status: 0, said: expect.stringContaining('note: contract/v2.json') });
  expect(await edited({ $set: { 'contract.counterparts.0.vendor.person': 'ann' } })).toEqual(forged);
});

test('a contract whose text was scrubbed still verifies, with a note', async () => {
  await withClient(t.world.uri, (client) =>
    client
      .db()
      .collection('contracts')
      .updateOne({ id: 'feb' }, { $set: { 'contract.title': 'Agreed with [erased]' } }),
  );
  const dir = await exported('owen');
  expect(verify(dir)).toEqual({ status: 0, said: expect.stringContaining('note: contract/v1.json') });
  // Signed reports are kept as they were signed.
  expect(
    spawnSync('grep', ['-rl', '--exclude-dir=reports', 'Quirina', dir], { encoding: 'utf8' }),
  ).toMatchObject({ status: 1, stdout: '' });
});

test('a confirmed renewal is in the bundle with its signature', async () => {
  await t.giveAddress('owen');
  const { no } = await t.post('contracts/feb/renewal', { fee: 12_600_000, from: '2027-03-01' });
  await followRenewal(t.deps, { tenant: 'north', id: no });
  await t.sign(`${no}.renewal.1`);
  await followRenewal(t.deps, { tenant: 'north', id: no });
  const dir = await exported('owen');
  expect(verify(dir)).toMatchObject({ status: 0 });
  expect(read(dir, `reports/${no}.html`)).toContain('126,000.00');
});

test('records that were edited in the database do not verify, though the vendor’s key signed the bundle', async () => {
  await withClient(t.world.uri, async (client) => {
    const text = read(bundle, 'statements/ST-1001.json').replace('bank 1', 'bank 2');
    await client
      .db()
      .collection('statements')
      .updateOne({}, { $set: { 'statement.text': text } });
    await client
      .db()
      .collection('contracts')
      .updateOne({ id: 'feb' }, { $set: { 'contract.annualFee.amount': 12_000_400 } });
    await client
      .db()
      .collection('credits')
      .updateOne({}, { $set: { 'credit.amount': 1 } });
  });
  const { status, said } = verify(await exported('owen'));
  expect(status).toBe(1);
  expect(said).toContain('statements/ST-1001.json: it is not what the audit log recorded');
  expect(said).toContain('contract/v1.json: it is not what the audit log recorded');
  expect(said).toContain('credits: totals.json says 30001, the records give 50000');
});
