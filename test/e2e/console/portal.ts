/** The customer's side: reporting, accepting and rating, with no access to other customers' data. */

import { expect, test } from 'vitest';
import { choose, openDialog, press, typeInto } from '../browser/keyboard.ts';
import { pasteScreenshot } from '../browser/paste.ts';
import { createTicket, toResolved } from './records.ts';
import type { Its } from './world.ts';

export const portalJourneys = (its: Its): void => {
  test('a customer reports a problem by keyboard, and sees it among their own', async () => {
    const { visits, aside, scope } = its();
    await visits.become('customer');
    const page = await visits.open('/');
    await page.getByRole('heading', { name: 'My service' }).waitFor();
    await page.keyboard.press('c');
    const title = 'Labels print without a date';
    await typeInto(page, page.getByRole('textbox', { name: 'Title' }), title);
    await typeInto(page, page.getByRole('textbox', { name: 'Description' }), 'Since this morning');
    await pasteScreenshot(page.getByRole('textbox', { name: 'Description' }));
    await press(page, page.getByRole('checkbox', { name: 'More' }), 'Space');
    await choose(page, page.getByRole('combobox', { name: 'Site' }), 'Acme 上海工厂');
    await choose(page, page.getByRole('combobox', { name: 'Module' }), 'Inventory');
    await press(page, page.getByRole('button', { name: 'Submit' }));
    await page.getByRole('heading', { name: title }).waitFor();
    const { items } = await aside.store.tickets.list(scope, { customer: 'acme', limit: 50 });
    expect(items.find((one) => one.title === title)).toMatchObject({
      channel: 'portal',
      requester: { name: '王芳', email: 'wang.fang@acme.example' },
      attachments: [expect.any(String)],
      urgency: 'normal',
    });
    await visits.open('/');
    await page.getByRole('link', { name: /^T-/ }).first().waitFor();
    await expect.poll(() => page.getByText('Bohai').count()).toBe(0);
  });

  test('a customer accepts a solution and rates it', async () => {
    const { visits, ticket } = its();
    const no = await createTicket(its(), {}, toResolved({ changeRecord: { noChange: 'only a question' } }));
    await visits.become('customer');
    const page = await visits.open('/');
    const solved = page.getByRole('article', { name: no }).filter({ hasText: 'Please confirm the solution' });
    await press(page, solved.getByRole('link'));
    const form = await openDialog(page, page.getByRole('button', { name: 'Accept solution' }));
    await form.getByRole('radio', { name: '5' }).press('Space');
    await form.getByLabel('Comment').fill('Quick and clear');
    await press(page, form.getByRole('button', { name: 'Accept solution' }));
    await form.waitFor({ state: 'detached' });
    await page.getByText('Closed', { exact: true }).waitFor();
    await page
      .getByRole('article')
      .filter({ hasText: /Quick and clear.*5\/5/ })
      .waitFor();
    expect(await ticket(no)).toMatchObject({ state: 'closed', rating: 5 });
  });

  test('a customer accepts a solution whose change record is still owed', async () => {
    const { visits, ticket } = its();
    const no = await createTicket(its(), {}, toResolved());
    await visits.become('customer');
    const page = await visits.open(`/tickets/${no}`);
    const accept = { name: 'Accept solution' };
    const form = await openDialog(page, page.getByRole('button', accept));
    await press(page, form.getByRole('button', accept));
    await page.getByText('The solution is accepted.').waitFor();
    expect(await ticket(no)).toMatchObject({
      state: 'resolved',
      milestones: { acceptedAt: expect.any(Number) },
    });
  });

  test('a forbidden page shows an error and loads no data', async () => {
    const { visits } = its();
    await visits.become('customer');
    const page = await visits.open('/admin?tab=keys');
    await page.getByRole('alert').waitFor();
    await expect.poll(() => page.getByRole('navigation').getByText('Administration').count()).toBe(0);
    const refused = await page.evaluate(async () =>
      Promise.all(
        ['/v1/keys', '/v1/system', '/v1/deliveries', '/v1/people'].map(
          async (at) => (await fetch(at)).status,
        ),
      ),
    );
    expect(refused).toEqual([403, 403, 403, 403]);
  });
};
