/** The service desk: opening tickets, responding, SLA clocks and keyboard use. */

import { setTimeout as wait } from 'node:timers/promises';
import { settleMs } from '@perennial/store/desk/ticket/position';
import { expect, test } from 'vitest';
import { choose, closeDialog, hasFocus, openDialog, press, typeInto } from '../browser/keyboard.ts';
import { readManual } from './manual.ts';
import { createTicket, toResponded } from './records.ts';
import { eventually, type Its } from './world.ts';

/** Text stays text, whatever it looks like. */
const title = 'Picking list <b>empty</b><img src=x onerror=alert(1)>';

const p1 = { type: 'incident', impact: 'site', urgency: 'critical' };

/** Gives Bohai's P1 tickets a response target of seconds, so that a test can wait for the breach. */
const shortenResponseTarget = async (its: Its, ms: number): Promise<void> => {
  const { aside, scope } = its();
  const found = await aside.store.contracts.get(scope, 'bohai-service');
  if (!found) throw new Error('the demo has no contract with Bohai');
  const { version: _, ...contract } = found;
  const { P1 } = contract.levels;
  const clocks = P1.clocks.map((clock) => (clock.name === 'response' ? { ...clock, target: { ms } } : clock));
  const changed = { ...contract, levels: { ...contract.levels, P1: { ...P1, clocks } } };
  await aside.store.contracts.put(scope, changed, { draft: changed, reason: 'as agreed for the test' });
};

/** By keyboard alone, as the phone rings. */
const openP1 = async (its: Its, site: string): Promise<string> => {
  const { page } = its().visits.desk();
  await page.getByRole('link', { name: 'New ticket' }).waitFor();
  await page.keyboard.press('c');
  await typeInto(page, page.getByRole('textbox', { name: 'Title' }), title);
  await typeInto(page, page.getByRole('textbox', { name: 'Description' }), 'No orders on any list');
  await choose(page, page.getByRole('combobox', { name: 'Site' }), site);
  await choose(page, page.getByRole('combobox', { name: 'Module' }), 'Inventory');
  for (const name of ['Entire site', 'Critical']) await page.getByRole('radio', { name }).press('Space');
  await typeInto(page, page.getByRole('textbox', { name: 'Requester' }), 'Sun Lei');
  await press(page, page.getByRole('button', { name: 'Submit' }));
  const heading = page.getByRole('heading', { name: title });
  await heading.waitFor();
  return /T-\d+/.exec((await heading.textContent()) ?? '')?.[0] ?? '';
};

export const ticketJourneys = (its: Its): void => {
  test('a visitor without a session is sent to sign in', async () => {
    const { visits } = its();
    await visits.become('visitor');
    const page = await visits.open('/tickets?level=P1');
    await page.waitForURL(/\/sign-in\?next=/);
    await visits.takeOver('agent');
    await visits.open('/');
    await page.getByText('Live', { exact: true }).waitFor();
  });

  test('a new P1 breaches its target on the live board', async () => {
    const { visits, ticket, attributes, post } = its();
    await shortenResponseTarget(its, 8_000);
    await visits.become('agent');
    const page = await visits.open('/');
    await page.getByText('Live', { exact: true }).waitFor();
    const card = page.getByRole('article', { name: title });
    // It becomes a P1 only once its card is seen, so that nothing has to outrun the short target.
    const no = await createTicket(its(), {
      ...p1,
      impact: 'user',
      urgency: 'normal',
      title,
      site: 'bohai-tianjin',
    });
    await card.getByText(/ left$/).waitFor();
    await expect.poll(() => card.getAttribute('aria-label')).toBe(`${no} ${title}`);
    await post(`/v1/tickets/${no}/priority`, { level: 'P1', reason: 'the whole site is affected' });
    await card.getByText(/ overdue$/).waitFor();
    // The card counts down by the browser's clock, so it can turn before the workflow has stored the breach.
    await eventually(async () => {
      const response = (await ticket(no))?.clocks.find(({ name }) => name === 'response');
      expect(response).toMatchObject({ state: 'breached', breachedAt: response?.dueAt });
    });
    await eventually(async () =>
      expect(await attributes(`ticket/demo-vendor/${no}`)).toMatchObject({ SlaState: 'breached' }),
    );
  });

  test('an agent responds to a P1 within its target', async () => {
    const { visits, ticket } = its();
    await visits.become('agent');
    const page = await visits.open('/');
    const no = await openP1(its, 'Acme 上海工厂');
    await expect.poll(() => page.locator('h1').locator('b, img').count()).toBe(0);
    await press(page, page.getByRole('button', { name: 'Acknowledge' }));
    await page.getByText('acknowledged the ticket').waitFor();
    const respond = { name: 'Respond with a plan' };
    await press(page, page.getByRole('button', { name: 'Triage', exact: true }));
    await page.getByRole('menuitem', { name: 'Configuration' }).press('Enter');
    const form = await openDialog(page, page.getByRole('button', respond));
    await form.getByLabel('Preliminary plan').fill('received');
    await form.getByLabel('Details, or why none is needed').fill('put back the view of last night');
    await form.getByLabel('Next step').fill('compare both views');
    await form.getByLabel('Owner').fill('li-wei');
    await form.getByLabel('Due by').fill('2099-01-05T12:00');
    await form.getByLabel('Start work now').press('Space');
    await form.getByRole('button', respond).press('Enter');
    // What intake refuses is said at its field, and what was typed is still there.
    await form.locator('textarea[aria-invalid=true]').waitFor();
    await expect.poll(() => form.getByLabel('Next step').inputValue()).toBe('compare both views');
    const plan = 'Restore the view of the picking list from last night, then print the open orders again.';
    await form.getByLabel('Preliminary plan').fill(plan);
    await form.getByRole('button', respond).press('Enter');
    await form.waitFor({ state: 'detached' });
    await page.getByText('Responded', { exact: true }).waitFor();
    // Whoever carries out the next step is named, not numbered.
    await page.getByText('compare both views · 李伟').waitFor();
    const record = await ticket(no);
    const response = record?.clocks.find(({ name }) => name === 'response');
    expect([record?.state, response?.state]).toEqual(['responded', 'met']);
  });

  test('the calculation of a clock adds up to its due time', async () => {
    const { visits, ticket } = its();
    const no = await createTicket(its(), p1, toResponded);
    await visits.become('agent');
    const page = await visits.open(`/tickets/${no}`);
    const clock = page.getByRole('region', { name: 'Resolution' });
    const calculation = await openDialog(page, clock.getByRole('button', { name: 'Show calculation' }));
    await calculation.getByRole('columnheader', { name: 'Counted' }).waitFor();
    const promised = (await ticket(no))?.clocks.find(({ name }) => name === 'resolution');
    const due = () => clock.locator('time').first().getAttribute('datetime');
    await expect.poll(async () => Date.parse((await due()) ?? '')).toBe(promised?.dueAt);
    // The stretches end when it is due, and add up to the eight hours that were promised.
    const last = calculation.getByRole('row').last();
    await expect.poll(() => last.locator('time').last().getAttribute('datetime')).toBe(await due());
    await expect.poll(() => last.getByRole('cell').last().textContent()).toBe('8 h');
  });

  test('a change made before the live stream connects is shown', async () => {
    const { visits, post } = its();
    const no = await createTicket(its());
    const page = await visits.become('agent');
    const stream = /tickets\.changes/;
    const changed = Promise.withResolvers<void>();
    await page.route(stream, (route) => changed.promise.then(() => route.continue()), { times: 1 });
    await visits.open(`/tickets/${no}`);
    await page.getByRole('region', { name: 'Timeline' }).waitFor();
    const noted = page.getByText('acknowledged the ticket');
    await post(`/v1/tickets/${no}/acknowledge`, {});
    // Older than whatever a new listener is told of.
    await wait(2 * settleMs);
    await expect.poll(() => noted.count()).toBe(0);
    changed.resolve();
    await noted.waitFor();
  });

  test('the palette leads to a number, and single keys to rows and help', async () => {
    const { visits } = its();
    await visits.become('lead');
    const page = await visits.open('/tickets');
    await page.getByRole('link', { name: /^T-/ }).first().waitFor();
    await page.keyboard.press('j');
    await page.keyboard.press('j');
    await page.keyboard.press('k');
    const first = page.getByRole('link', { name: /^T-/ }).first();
    expect(await hasFocus(first)).toBe(true);
    await page.keyboard.press('?');
    await page.getByRole('dialog').getByText('Next or previous row').waitFor();
    await closeDialog(page);
    await page.keyboard.press('Control+k');
    await page.getByPlaceholder('Search tickets').fill('T-1003');
    await page
      .getByRole('button', { name: /T-1003/ })
      .first()
      .waitFor();
    await page.keyboard.press('Enter');
    await page.waitForURL(/\/tickets\/T-1003/);
  });

  test('a word from a message is found by keyboard, in the palette and on the results page', async () => {
    const { visits } = its();
    await visits.become('lead');
    const page = await visits.open('/tickets');
    const messages = [{ text: '已重新校准冷库的温湿度探头 <b>' }];
    const old = {
      id: 'OLD-77',
      title: '冷库记录中断',
      state: 'closed',
      site: 'acme-shanghai',
      openedAt: '2020-01-06T09:00:00Z',
      messages,
    };
    const { origin } = new URL(page.url());
    await page.request.post(`${origin}/v1/tickets/import`, {
      data: { tickets: [old] },
      headers: { Origin: origin },
      failOnStatusCode: true,
    });
    await page.getByRole('link', { name: /^T-/ }).first().waitFor();
    await page.keyboard.press('Control+k');
    await page.getByPlaceholder('Search tickets').fill('湿度探头');
    const selected = page.locator('[data-action][data-selected]');
    await selected.locator('mark', { hasText: '湿度探头' }).waitFor();
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Enter');
    await page.waitForURL(/\/search\?q=/);
    await press(page, page.getByRole('link', { name: /冷库记录中断.*探头 <b>/ }));
    await page.getByRole('heading', { name: '冷库记录中断', level: 1 }).waitFor();
  });

  test('a screen links to the manual, which has pictures and search; Ctrl+K opens from a field', async () => {
    const { visits } = its();
    await visits.become('lead');
    await readManual(visits);
  });

  test('a lead finds the fix that waits for a decision, and decides', async () => {
    const { visits, ticket } = its();
    await visits.become('lead');
    const page = await visits.open('/inbox');
    await press(page, page.getByRole('article', { name: 'T-1007' }).getByRole('link'));
    await page.getByText('The fix needs approval by: Lead').waitFor();
    const form = await openDialog(page, page.getByRole('button', { name: 'Review fix' }));
    await form.getByRole('radio', { name: 'Approve' }).press('Space');
    await typeInto(page, form.getByRole('textbox', { name: 'Reason' }), 'tried on the test system');
    await page.keyboard.press('Enter');
    await form.waitFor({ state: 'detached' });
    await page.getByText('Checks required before resolution').waitFor();
    expect((await ticket('T-1007'))?.state).toBe('verifying');
  });

  test('the chosen language survives a reload', async () => {
    const { visits } = its();
    await visits.become('agent');
    const page = await visits.open('/');
    await press(page, page.getByRole('button', { name: '中文' }));
    await page.getByRole('heading', { name: '服务看板' }).waitFor();
    await page.reload();
    await page.getByRole('heading', { name: '服务看板' }).waitFor();
    await expect.poll(() => page.locator('html').getAttribute('lang')).toBe('zh-CN');
  });
};
