/** The shared form layer: conflicts, drafts and the end of a session. */
import { customerRow } from '@perennial/domain/customers/register/schema';
import { expect, test } from 'vitest';
import { fillIn, submit } from './setup.ts';
import type { Its } from './world.ts';

export const formJourneys = (its: Its): void => {
  test('two people each add a contact: the form shows the other one, and both are saved', async () => {
    const { visits, aside, scope } = its();
    const put = (...names: string[]) =>
      aside.store.registers.put(
        scope,
        'customers',
        [customerRow.parse({ id: 'duo', name: 'Duo', contacts: names.map((name) => ({ name })) })],
        'test',
      );
    await put();
    await visits.become('lead');
    const page = await visits.open('/admin?tab=customers');
    const dialog = page.getByRole('dialog');
    await page.getByRole('button', { name: 'Edit Duo' }).click();
    await dialog.getByRole('button', { name: 'Add contact' }).click();
    await fillIn(dialog.getByRole('group', { name: 'Contacts 1' }), { Name: 'Mine' });
    await fillIn(dialog, { Reason: 'new buyer' });
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Edit Duo' }).click();
    // The other edit lands while this one is on its way, so only If-Match can catch it.
    await page.route('**/customers/import', (route) => put('Theirs').then(() => route.continue()), {
      times: 1,
    });
    await dialog.locator('button[type=submit]').click();
    await dialog.getByText('They entered: Theirs').waitFor();
    await submit(dialog);
    expect((await aside.store.registers.get(scope, 'customers', 'duo'))?.contacts).toEqual([
      { name: 'Theirs' },
      { name: 'Mine' },
    ]);
    await page.getByRole('button', { name: 'Edit Duo' }).click();
    await expect.poll(() => dialog.getByLabel(/^Reason/).inputValue()).toBe('');
  });

  test('a draft survives the renaming of its record', async () => {
    const { visits, aside, scope } = its();
    const rename = (name: string) =>
      aside.store.registers.put(scope, 'customers', [customerRow.parse({ id: 'renamed', name })], 'test');
    await rename('Old Name');
    await visits.become('lead');
    const page = await visits.open('/admin?tab=customers');
    const dialog = page.getByRole('dialog');
    await page.getByRole('button', { name: 'Edit Old Name' }).click();
    await fillIn(dialog, { Reason: 'half written' });
    await rename('New Name');
    await page.reload();
    await page.getByRole('button', { name: 'Edit New Name' }).click();
    await expect.poll(() => dialog.getByLabel(/^Reason/).inputValue()).toBe('half written');
    await page.keyboard.press('Escape');
  });

  test('typing is activity, a warning precedes the sign-out, and the draft returns for its author only', async () => {
    const { visits } = its();
    await visits.become('lead');
    const page = await visits.open('/tickets/new');
    const { session } = await (await page.request.get(new URL('/v1/me', page.url()).href)).json();
    expect(session).toEqual({ endsInMs: expect.any(Number), extendable: true });
    const text = page.locator('form textarea').first();
    await text.fill('Half written');
    await page.route('**/v1/me', async (route) => {
      const response = await route.fetch();
      await route.fulfill({
        response,
        json: { ...(await response.json()), session: { endsInMs: 50_000, extendable: true } },
      });
    });
    await page.reload();
    const warning = page.getByText('You will be signed out within 1 minute');
    await warning.waitFor();
    await expect.poll(() => text.inputValue()).toBe('Half written');

    await page.evaluate('{ const { now } = Date; Date.now = () => now() + 60_000; }');
    const activity = page.waitForRequest(
      (one) => one.url().endsWith('/v1/me') && !one.headers()['x-background'],
    );
    await text.fill('Half written, and more');
    await activity;
    await page.context().clearCookies();
    await page.locator('input[type=password]').first().waitFor();
    await page.unrouteAll({ behavior: 'ignoreErrors' });

    for (const [role, draft] of [
      ['agent', ''],
      ['lead', 'Half written, and more'],
    ] as const) {
      await visits.takeOver(role);
      await visits.open('/tickets/new');
      await expect.poll(() => text.inputValue()).toBe(draft);
    }
    await page.getByRole('button', { name: 'Discard it' }).click();
    await expect.poll(() => text.inputValue()).toBe('');
  });
};
