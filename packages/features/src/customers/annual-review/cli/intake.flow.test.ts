/** A contract year from its tickets to next year's contract, with real signatures. The worker's part is played by its use case. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { folderWith } from '@perennial/cli/testing/files';
import { serve } from '@perennial/cli/testing/serve';
import { terminal } from '@perennial/cli/testing/terminal';
import { textHash } from '@perennial/domain/platform/hash/text';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPreventive } from '../../../testing/preventive.ts';
import { chooseSettings } from '../../../testing/settings.ts';
import { aBody, aContract } from '../../../testing/tenant.ts';
import { yearDelivery } from '../../contract-year/queries/delivered.ts';
import { followRenewal } from '../../renewal/actions/follow.ts';
import { followAnnualReview } from '../actions/follow.ts';
import { reportOf } from '../rules.ts';

const [hour, year] = [3_600_000, 'acme-2026.2025'];
let [t, served, folder] = [];
beforeAll(async () => {
  t = await openPreventive();
  await chooseSettings(t.store, { confirmByMail: false });
  const input = `summary: A quiet year
plan: [{ what: Add an index, owner: ann, dueOn: 2026-06-01 }]
options: [{ name: Faster, targetPercent: 25, feeChangePct: 10 }]`;
  [served, folder] = [await serve(t.world.app), await folderWith({ 'input.yaml': input })];
  const terms = {
    from: '2025-02-01',
    to: '2026-01-31',
    annualFee: { currency: 'CNY', amount: 1_000_000 },
    credits: { clauses: [{ id: 'late', on: {}, amount: { fixed: 5_000 } }] },
    feeAdjustment: { terms: [{ id: 'wages', percent: 2 }] },
  };
  await t.store.contracts.put(t.scope, aContract('acme', terms), {
    reason: 'test',
    effectiveFrom: t.clock.now,
  });
  // Two P3 tickets, resolved within their 24 hours: after 2 and after 10.
  for (const hours of [2, 10]) {
    const { no } = (
      await t.world.as('acme', 'POST', '/v1/tickets', { body: aBody({ impact: 'user', urgency: 'low' }) })
    ).json;
    const { record } = await t.store.tickets.get(t.scope, no);
    const at = record.openedAt + hours * hour;
    const clocks = record.clocks.map((clock) => ({ ...clock, state: 'met', stoppedAt: at }));
    const resolved = {
      ...record,
      clocks,
      state: 'resolved',
      milestones: { resolvedAt: at, recordedAt: at },
      rev: record.rev + 1,
    };
    await t.store.tickets.flush({
      workflowId: `ticket/north/${no}`,
      runId: 'r',
      record: resolved,
      events: [],
      deliveries: [],
    });
  }
  t.clock.now += 11 * hour;
});
afterAll(async () => {
  await served.close();
  await folder.remove();
  await t.close();
});

const attempt = (line, as = 'lei') =>
  terminal({ cwd: folder.dir })('--intake', served.url, '--key', t.secretOf(as), ...line.split(' '));
const run = async (line, as?) => {
  const { code, out, err } = await attempt(line, as);
  expect({ line, code, err }).toEqual({ line, code: 0, err: '' });
  return out;
};
const json = async (line, as?) => JSON.parse(await run(`--json annual-review ${line}`, as));
const refusal = async (line, as?) => (await attempt(`annual-review ${line}`, as)).err;
/** Twice, as after a crash. */
const follow = async (no) => {
  for (const _ of [1, 2]) await followAnnualReview(t.deps, { tenant: 'north', id: no });
  return json(`show ${no}`);
};

test('a what-if shows attainment and credits under other targets, to the customer too', async () => {
  expect(await json(`what-if ${year} --target-percent 25`, 'owen')).toMatchObject({
    actual: { due: 2, met: 2, credits: 0 },
    whatIf: { due: 2, met: 1, credits: 5_000 },
  });
  expect(await run(`annual-review what-if ${year} --target P3.resolution=1h`)).toMatch(
    /P3 Resolution\s+1 h\s+Inconclusive \(2\/2\).*\(0\/2\)/,
  );
  expect(await refusal(`what-if ${year} --whole-system core`)).toContain('no phase core');
  expect(await refusal(`what-if ${year} --target P1.lunch=1h`)).toContain('no SLA clock lunch');
  expect(await refusal(`what-if ${year}`, 'bo')).toContain('does not exist');
});

test('a review is refused too early, and comes back when a signer rejects it', async () => {
  expect(await refusal('submit bohai-2026.2026')).toContain('from 2026-09-02');
  const { no } = await json(`submit ${year}`);
  expect((await json(`submit ${year}`)).no).toBe(no);
  expect(await refusal(`submit ${year} input.yaml`)).toContain('waiting for a signature');
  await t.sign('owen', (await follow(no)).approval, { verdict: 'reject', reason: 'No plan' });
  expect(await follow(no)).toMatchObject({ state: 'returned', remark: 'No plan' });
  expect(await refusal(`accept ${no}`)).toContain('only after the report is signed');
});

test('both sides sign the report, and the owner’s signature on an option drafts next year’s contract', async () => {
  t.clock.now += 1_000;
  const { no, hash, renewal } = await json(`submit ${year} input.yaml`);
  expect(renewal).toMatchObject({
    from: '2026-02-01',
    options: [
      { fee: 1_020_000, pct: 100 },
      { fee: 1_122_000, pct: 50 },
    ],
  });
  const { approval } = await follow(no);
  await t.sign('pam', approval);
  expect((await follow(no)).state).toBe('awaitingSignature');
  expect((await t.sign('owen', approval)).json.record.hash).toBe(hash);
  expect((await follow(no)).signers).toHaveLength(2);
  expect((await t.store.improvements.list(t.scope)).items).toMatchObject([
    { what: 'Add an index', because: no },
  ]);
  expect((await t.mails(no)).map(({ recipient }) => recipient).sort()).toEqual(['lei', 'owen']);

  const stored = await t.store.annualReviews.get(t.scope, no);
  expect(textHash(stored.text)).toBe(hash);
  expect(reportOf(stored).quarters.map(({ name }) => name)).toEqual([
    '2025-02-01..2025-04-30',
    '2025-05-01..2025-07-31',
    '2025-08-01..2025-10-31',
    '2025-11-01..2026-01-31',
  ]);
  expect(await refusal(`draft ${no}`)).toContain('not been accepted');
  expect(await refusal(`accept ${no} --option 3`, 'owen')).toContain('1 to 2');
  expect((await json(`decline ${no} --reason dear`, 'owen')).state).toBe('declined');
  const { choice } = await json(`accept ${no} --option 2`, 'owen');
  const followOffer = () =>
    followRenewal({ store: t.store, now: () => t.clock.now }, { tenant: 'north', id: choice.renewal });
  await followOffer();
  const offer = (await follow(no)).choice.approval;
  expect((await t.sign('pam', offer)).status).toBeGreaterThanOrEqual(400);
  await t.sign('owen', offer);
  await followOffer();
  expect(await follow(no)).toMatchObject({ state: 'accepted', hash });
  expect(await run(`annual-review show ${no}`)).toMatch(/2\. Faster \(Accepted\).*11,220\.00/);
  expect(await run('annual-review list')).toContain('Returned');

  await writeFile(join(folder.dir, 'next.yaml'), await run(`annual-review draft ${no}`));
  await run('contract apply next.yaml');
  expect(await t.store.contracts.get(t.scope, 'acme-2026-02-01')).toMatchObject({
    from: '2026-02-01',
    to: '2027-01-31',
    annualFee: { amount: 1_122_000 },
    levels: { P3: { clocks: [{ target: { ms: 6 * hour } }] } },
  });
  const { services } = await yearDelivery(t.store, t.scope, year, t.clock.now);
  const done = services.at(-1).obligations.filter(({ state }) => state === 'done');
  expect(done.map(({ kind }) => kind).sort()).toEqual(['annual-review', 'renewal']);
});
