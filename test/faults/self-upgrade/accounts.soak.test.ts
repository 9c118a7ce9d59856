/** Data folders of formats 7 and 9, each with a signed statement and an exported year. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { periodOn } from '@perennial/domain/contract/periods';
import { sign, withPasskey } from '@perennial/legacy-erp/demo/http';
import { signInAs } from '@perennial/legacy-erp/demo/run';
import { expect, test, vi } from 'vitest';
import { buildOf } from './builds.ts';
import { startIn } from './start.ts';

const verifier = join(rootOf(), 'packages/features/src/audit/bundle/verify.py');

test.each([
  { commit: 'bc3c0eb3', hasLedger: false },
  { commit: 'ac9769dc0', hasLedger: true },
])(
  'the statements and bundles of $commit still verify, and its balance stays',
  { timeout: 1_200_000 },
  async ({ commit, hasLedger }) => {
    const old = await buildOf(commit);
    const [dir, portBase] = [join(old, 'data'), await randomBase()];
    const { ready, stop } = await startIn(old, dir, portBase, {}, []);
    const send = async (path, body?) => {
      const headers = { 'authorization': `Bearer ${ready.keys.lead}`, 'content-type': 'application/json' };
      const response = await fetch(`${ready.intake}/v1/${path}`, {
        headers,
        ...(body && { method: 'POST', body: JSON.stringify(body) }),
      });
      if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
      return response;
    };
    const call = async (path, body?) => (await send(`contracts/acme-service${path}`, body)).json();
    const contract = await call('');
    const period = periodOn(contract, 'quarter', contract.from).name;
    const verifiedYear = async () => {
      const folder = mkdtempSync(join(old, 'year-'));
      const response = await send(`contract-years/acme-service.${contract.from.slice(0, 4)}/export`);
      execFileSync('tar', ['-xzm', '-C', folder], { input: await response.bytes() });
      const { status, stdout, stderr } = spawnSync('python3', [verifier, folder], { encoding: 'utf8' });
      expect(status, stdout + stderr).toBe(0);
      return { stdout, signed: readFileSync(join(folder, `statements/${submitted.no}.json`), 'utf8') };
    };

    const { no } = await call('/payments', { amount: 864_000, paidOn: contract.from, reference: 'mistyped' });
    await call('/payments/reverse', { no, reason: 'mistyped' });
    const submitted = await call('/statement', { period });
    const owner = await withPasskey(await signInAs(ready, 'customer-owner'));
    await vi.waitFor(() => sign(owner, submitted.approval), { timeout: 30_000, interval: 2_000 });
    const before = {
      quarter: await call(`/statement?period=${period}`),
      year: await call('/statement'),
      ...(await verifiedYear()),
    };
    expect(before.quarter.state).toBe('confirmed');

    await stop();
    await startIn(rootOf(), dir, portBase, {});
    expect(await call(`/statement?period=${period}`)).toMatchObject(before.quarter);
    // The demo's open tickets go on earning credits.
    const withoutCredits = ({ closing, totals }) => closing - totals.credit;
    expect(withoutCredits(await call('/statement'))).toBe(withoutCredits(before.year));
    const { upgradeDifferences } = await (await send('receivables')).json();
    expect(upgradeDifferences).toMatchObject(
      hasLedger
        ? []
        : [
            { id: no, amount: 864_000 },
            { id: no, amount: -864_000 },
          ],
    );
    expect(await verifiedYear()).toEqual({
      signed: before.signed,
      stdout: expect.stringMatching(
        hasLedger ? /files match the audit log/ : /taken as recorded: \d+ ledger entries/,
      ),
    });
  },
);
