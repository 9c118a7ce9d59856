/** Signing: exactly what is shown, with password and code, or by the touch of a passkey. */

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openDialog, press, typeInto } from '../browser/keyboard.ts';
import { unfoldProof } from '../browser/unfold.ts';
import { createApproval } from './records.ts';
import { eventually, type Its } from './world.ts';

/** In the page: its people come back to it after a minute, and what is older than some seconds is asked for again. */
const minuteLater = `{
  const { now } = Date;
  Date.now = () => now() + 60_000;
  dispatchEvent(new Event('visibilitychange'));
}`;

/**
 * The signer looks for their phone: the approval changes, the page comes to know it, and the browser believes itself offline.
 * The sheet has to stay as it is, and to be sent all the same.
 */
const changeMeanwhile = async (its: Its, page: Page, no: string): Promise<void> => {
  const { console: url } = its().stack.ready;
  const delegated = await page.request.post(`${url}/v1/approvals/${no}/delegate`, {
    headers: { 'Origin': url, 'Idempotency-Key': 'on-leave' },
    data: { to: 'liu-yang', role: 'lead', until: new Date(Date.now() + 86_400_000), reason: 'on leave' },
  });
  expect(await delegated.text()).toContain('liu-yang');
  const seen = page.waitForResponse(`${url}/v1/approvals/${no}`);
  await page.evaluate(minuteLater);
  await (await seen).finished();
  await page.evaluate("dispatchEvent(new Event('offline'))");
};

/** In the page, as the account page does it. */
const addPasskey = `async (proof) => {
  const send = async (path, body) => {
    const headers = { 'Content-Type': 'application/json' };
    const response = await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  };
  const options = await send('/auth/passkeys/options', proof);
  const publicKey = PublicKeyCredential.parseCreationOptionsFromJSON(options);
  const made = await navigator.credentials.create({ publicKey });
  await send('/auth/passkeys', { name: 'desk', credential: made.toJSON() });
}`;

export const approvalJourneys = (its: Its): void => {
  test('a lead signs what waits for them, with password and code, having seen exactly what is signed', async () => {
    const { visits, aside, scope } = its();
    const no = await createApproval(its(), 'release', 'fix');
    await visits.become('lead');
    const page = await visits.open('/inbox');
    await press(page, page.getByRole('article', { name: no }).getByRole('link'));
    const sheet = await openDialog(page, page.getByRole('button', { name: 'Continue to signing' }));
    await unfoldProof(sheet);
    await sheet.getByText('d'.repeat(64)).first().waitFor();
    await sheet.getByText(`approval/demo-vendor/${no}`).first().waitFor();
    await changeMeanwhile(its, page, no);
    await typeInto(page, sheet.getByRole('textbox', { name: 'Password' }), 'not the password');
    await typeInto(page, sheet.getByRole('textbox', { name: 'Code' }), await visits.nextCodeOf('lead'));
    await page.keyboard.press('Enter');
    await sheet.getByText('Your identity could not be verified. Nothing was signed.').waitFor();
    await sheet.getByRole('textbox', { name: 'Password' }).fill(visits.personOf('lead').password);
    await page.keyboard.press('Enter');
    await page.getByText('You have signed.').waitFor();
    await eventually(async () =>
      expect((await aside.store.approvals.get(scope, no))?.state).toBe('approved'),
    );
  });

  test('a project manager adds a passkey and signs by a touch', async () => {
    const { visits, aside, scope } = its();
    const no = await createApproval(its(), 'reprint', 'document');
    await visits.become('project-manager');
    const page = await visits.open(`/approvals/${no}`);
    const { password } = visits.personOf('project-manager');
    const proof = { password, totp: await visits.nextCodeOf('project-manager') };
    await page.evaluate(`(${addPasskey})(${JSON.stringify(proof)})`);
    await page.reload();
    await page.getByText('Passkey: desk').waitFor();
    await openDialog(page, page.getByRole('button', { name: 'Continue to signing' }));
    await visits.desk().holderIsThere(false);
    await press(page, page.getByRole('button', { name: 'Sign with passkey' }));
    await page.getByText('The passkey did not respond, so nothing was signed.').waitFor();
    await visits.desk().holderIsThere(true);
    await press(page, page.getByRole('button', { name: 'Sign with passkey' }));
    await page.getByText('You have signed.').waitFor();
    await eventually(async () =>
      expect((await aside.store.approvals.get(scope, no))?.signatures).toMatchObject([
        { authentication: 'passkey', by: { id: 'he-jing' } },
      ]),
    );
  });
};
