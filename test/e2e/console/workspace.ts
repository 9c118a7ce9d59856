/** The ticket workspace: the conversation, the composer, and work on several tickets. */

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { overflowOf } from '../browser/look-over.ts';
import { pasteScreenshot } from '../browser/paste.ts';
import { createTicket, postAs } from './records.ts';
import { eventually, type Its } from './world.ts';

export const workspaceJourneys = (its: Its): void => {
  const openAsAgent = async (path: string) => {
    await its().visits.become('agent');
    return its().visits.open(path);
  };

  test('a routine P3 takes at most 12 clicks from the board to closed, and shows all that was entered', async () => {
    const no = await createTicket(its(), { type: 'incident', module: 'quality' });
    const page = await openAsAgent('/?assignee=-');
    let clicks = 0;
    const click = (target: Locator): Promise<void> => {
      clicks += 1;
      return target.click();
    };
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    /** The first field has the focus, and Tab leads to the next. An empty text skips a field. */
    const fillIn = async (name: string, ...texts: string[]): Promise<void> => {
      await click(button(name));
      const dialog = page.getByRole('dialog');
      await dialog.locator('textarea:focus').waitFor();
      for (const text of texts) {
        await page.keyboard.type(text);
        await page.keyboard.press('Tab');
      }
      await click(dialog.getByRole('button', { name }));
      await dialog.waitFor({ state: 'detached' });
    };

    const card = page.getByRole('article', { name: no }).filter({ hasText: 'Unassigned' });
    await card.waitFor();
    await expect.poll(() => page.getByRole('article').filter({ hasNotText: 'Unassigned' }).count()).toBe(0);
    const lastLane = await page.getByRole('region', { name: 'Resolved' }).boundingBox();
    expect((lastLane?.x ?? Infinity) + (lastLane?.width ?? 0)).toBeLessThanOrEqual(
      page.viewportSize()?.width ?? 0,
    );
    await click(card);
    await click(button('Acknowledge'));
    await click(button('Triage'));
    await click(page.getByRole('menuitem', { name: 'Configuration' }));
    const response = ['Restore the sampling rule', '', 'Import the saved rule', 'Compare both rules'];
    await fillIn('Respond with a plan', ...response);
    const fix = [
      'Rule 12 is restored',
      'Load the export',
      '',
      'One rule',
      'Inspections only',
      'Review rule changes',
    ];
    await fillIn('Record fix', ...fix);
    await click(button('Record verification'));
    await click(page.getByRole('menuitem', { name: /checks passed/ }));
    await click(button('Close'));
    await page.getByText('Closed', { exact: true }).waitFor();

    expect(clicks).toBeLessThanOrEqual(12);
    expect(await its().ticket(no)).toMatchObject({ level: 'P3', state: 'closed', assignee: 'li-wei' });
    await eventually(async () => {
      const shown = await page.getByRole('region', { name: 'Timeline' }).textContent();
      for (const text of [...response, ...fix, 'Regression']) expect(shown).toContain(text);
    });
  });

  test('a draft with a screenshot survives a reload; the note reaches a colleague and not the customer', async () => {
    const { visits, aside, scope } = its();
    const no = await createTicket(its());
    const page = await openAsAgent(`/tickets/${no}`);
    await page.getByRole('radio', { name: 'Internal note' }).press('Space');
    const note = page.getByRole('textbox', { name: 'Internal note' });
    await note.pressSequentially('Ask @chen-j');
    await page.getByRole('option', { name: '陈杰' }).waitFor();
    await page.keyboard.press('Enter');
    await pasteScreenshot(note);
    await page.reload();
    await expect.poll(() => note.inputValue()).toBe('Ask @陈杰 ');
    await note.press('Control+Enter');
    const image = page.getByRole('article').filter({ hasText: 'Ask @陈杰' }).locator('img');
    // Waits for the note, and rejects if the picture cannot be loaded.
    await image.evaluate((one) => one.decode());
    await expect.poll(() => note.inputValue()).toBe('');
    const url = new URL((await image.getAttribute('src')) ?? '', page.url()).href;
    await eventually(async () => {
      const { items } = await aside.store.deliveries.list(scope, { ticket: no, limit: 50 });
      expect(items).toContainEqual(expect.objectContaining({ audience: 'mentioned', recipient: 'chen-jie' }));
    });

    await visits.takeOver('customer');
    await visits.open(`/tickets/${no}`);
    await expect.poll(() => page.getByRole('textbox', { name: 'Message' }).inputValue()).toBe('');
    await expect.poll(() => page.getByText('Ask @').count()).toBe(0);
    expect((await page.request.get(url)).status()).toBe(404);
  });

  test('signing out deletes the drafts', async () => {
    const path = `/tickets/${await createTicket(its())}`;
    const page = await openAsAgent(path);
    const reply = page.getByRole('textbox', { name: 'Reply' });
    await reply.fill('Not sent');
    // The session is shared with the other tests, so the server must not end it.
    await page.route('**/auth/sign-out', (route) => route.fulfill({ json: {} }));
    await page.getByRole('banner').getByRole('button', { name: '李伟' }).click();
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
    await page.waitForURL(/sign-in/, { waitUntil: 'commit' });
    // Not earlier: a navigation that starts while interception is being switched off can stay paused.
    await page.unroute('**/auth/sign-out');
    await its().visits.takeOver('agent');
    await its().visits.open(path);
    await expect.poll(() => reply.inputValue()).toBe('');
  });

  test("on a phone, an agent acknowledges, inserts a saved reply, and is warned of a colleague's reply", async () => {
    const no = await createTicket(its());
    await postAs(its(), 'agent', '/v1/saved-replies', {
      title: 'Ask for the log',
      text: '{{requester}}, the log of {{ticket}}?',
    });
    const page = await its().visits.open(`/tickets/${no}`);
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('button', { name: 'Acknowledge' }).click();
    await page.getByRole('button', { name: 'Saved replies' }).click();
    await page.getByRole('option', { name: 'Ask for the log' }).click();
    const { intake, keys } = its().stack.ready;
    await fetch(`${intake}/v1/tickets/${no}/updates`, {
      method: 'POST',
      headers: { 'authorization': `Bearer ${keys?.lead}`, 'content-type': 'application/json' },
      body: JSON.stringify({ text: 'We have the log already' }),
    });
    await page.getByText('wrote while you were typing').waitFor();
    await page.getByRole('button', { name: 'Send reply' }).click();
    await page.getByText('Somebody else has written').waitFor();
    const text = `王芳, the log of ${no}?`;
    await expect.poll(() => page.getByRole('textbox', { name: 'Reply' }).inputValue()).toBe(text);
    expect(await overflowOf(page)).toBe(0);
    await page.getByRole('button', { name: 'Send anyway' }).click();
    await page.getByRole('article').filter({ hasText: text }).waitFor();
  });

  test('a duplicate is merged, and its conversation is read from the other ticket', async () => {
    const target = await createTicket(its());
    const duplicate = await createTicket(its(), {}, { updates: { text: 'Only said on the duplicate' } });
    const page = await openAsAgent(`/tickets/${duplicate}`);
    await page.getByRole('button', { name: 'More', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Merge' }).click();
    await page.getByRole('combobox', { name: 'Ticket that stays open' }).fill(target);
    await page.getByRole('option', { name: target }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Merge' }).click();
    await page.getByRole('status').getByRole('link', { name: target }).click();
    await page.getByRole('button', { name: `Conversation of ${duplicate}` }).click();
    await page.getByText('Only said on the duplicate').waitFor();
  });

  test("tickets found by tag become a major incident, and one update reaches each customer's ticket", async () => {
    const tagged = { tag: { add: ['gateway'] } };
    const ours = await createTicket(its(), {}, tagged);
    const theirs = await createTicket(its(), { site: 'bohai-tianjin' }, tagged);
    let page = await openAsAgent('/tickets?tag=gateway');
    const dialog = page.getByRole('dialog');
    await page.getByRole('checkbox', { name: 'Select all' }).check();
    await page.getByRole('button', { name: 'Set major incident' }).click();
    await dialog.getByRole('combobox').click();
    await page.getByRole('option', { name: 'New major incident' }).click();
    await dialog.getByLabel('Title').fill('UDI gateway down');
    await dialog.getByRole('button', { name: 'Apply to 2 tickets' }).click();
    await dialog.getByText('2 updated.').waitFor();

    await its().visits.open(`/major-incidents/${(await its().ticket(ours))?.majorIncident}`);
    await page.getByRole('button', { name: 'Post to all open tickets' }).click();
    await dialog.getByLabel('Message').fill('The gateway is back');
    await dialog.getByRole('button', { name: 'Post to all open tickets' }).click();
    await dialog.getByText('2 updated.').waitFor();

    await its().visits.become('customer');
    page = await its().visits.open(`/tickets/${ours}`);
    await page.getByText('The gateway is back').waitFor();
    await expect
      .poll(() => page.locator('body').textContent())
      .not.toMatch(new RegExp(`${theirs}|Bohai|MI-|UDI gateway`));
  });
};
