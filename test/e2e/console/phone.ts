/** The telephone: from setting it up to a ticket, its status on the next call, and a missed call. */
import { expect, test } from 'vitest';
import { choose } from '../browser/keyboard.ts';
import type { Its } from './world.ts';

export const phoneJourneys = (its: Its): void => {
  test('an agent opens a ticket from a call, sees its status on the next one, and adopts a missed call', async () => {
    const { visits, ticket } = its();
    await visits.become('administrator');
    let page = await visits.open('/admin?tab=channels');
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    let dialog = page.getByRole('dialog');
    await button('Add a channel').click();
    await page.getByRole('menuitem', { name: /Phone system/ }).click();
    const url = await dialog.getByRole('textbox', { name: 'Webhook URL' }).inputValue();
    await button('Save').click();
    await page.getByRole('region', { name: 'Phone system' }).getByText('Not used yet').waitFor();
    const report = async (event: string, callId: string, from = '02155550101') => {
      const body = new URLSearchParams({ event, callId, from, to: '4001', direction: 'in' });
      expect((await fetch(url, { method: 'POST', body })).status).toBe(200);
    };

    await visits.become('agent');
    page = await visits.open('/inbox');
    dialog = page.getByRole('dialog');
    await report('answer', 'first');
    const caller = page.getByRole('region', { name: /^王芳/ });
    await caller.getByRole('button', { name: 'Log the call' }).click();
    await dialog.getByRole('textbox', { name: 'What the caller said' }).fill('The label printer skips lots');
    await dialog.getByRole('button', { name: 'Log the call' }).click();
    await page.waitForURL(/tickets\/T-/);
    const no = page.url().split('/').at(-1) ?? '';
    expect(await ticket(no)).toMatchObject({
      channel: 'phone',
      customer: 'acme',
      requester: { name: '王芳' },
    });

    await report('newCall', 'second');
    await caller.getByText('Ringing').waitFor();
    await expect
      .poll(() => caller.textContent())
      .toMatch(new RegExp(`${no}The label printer skips lotsNew · `));
    await report('answer', 'second');
    await report('hangup', 'second');

    await report('hangup', 'third', '13900000001');
    await visits.open('/triage');
    await page.getByRole('link', { name: /13900000001/ }).click();
    const task = page.getByRole('region', { name: 'Message' }).filter({ hasText: '13900000001' });
    await task
      .getByRole('textbox', { name: 'What the caller said' })
      .fill('A new colleague needs an account');
    await choose(page, task.getByRole('combobox', { name: 'Customer' }), 'Acme');
    await task.getByRole('button', { name: 'Log the call' }).click();
    const opened = (await task.getByRole('status').getByRole('link').textContent()) ?? '';
    expect(await ticket(opened)).toMatchObject({ customer: 'acme', requester: { phone: '13900000001' } });
  });
};
