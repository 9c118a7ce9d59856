/** The chat, its widget, self-diagnosis, remote sessions and visits. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { choose, openDialog, press, typeInto } from '../browser/keyboard.ts';
import { barriersOn, overflowOf } from '../browser/look-over.ts';
import { createTicket } from './records.ts';
import type { Its } from './world.ts';

const numberIn = (text: string): string => /T-\d+/.exec(text)?.[0] ?? '';
const button = (page: Pick<Page, 'getByRole'>, name: string) =>
  page.getByRole('button', { name, exact: true });

const expectUsable = async (page: Page): Promise<void> =>
  expect([await barriersOn(page), await overflowOf(page)]).toEqual([[], 0]);

/** Pastes or drops a file as the browser does. Without `content`, it is a PNG. */
const give = (target: Locator, how: 'paste' | 'drop', name: string, type = 'image/png', content?: string) =>
  target.evaluate(
    async (element, file) => {
      const canvas = new OffscreenCanvas(320, 200);
      canvas.getContext('2d')?.fillRect(20, 20, 120, 10 * file.name.length);
      const data = new DataTransfer();
      data.items.add(new File([file.content ?? (await canvas.convertToBlob())], file.name, file));
      const init = { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data };
      element.dispatchEvent(
        file.how === 'paste' ? new ClipboardEvent('paste', init) : new DragEvent('drop', init),
      );
    },
    { how, name, type, content },
  );

export const supportJourneys = (its: Its): void => {
  test('in the portal’s chat a customer gets an article, opens a ticket, and asks for its status', async () => {
    const { visits, ticket } = its();
    await visits.become('customer');
    const page = await visits.open('/chat');
    const log = page.getByRole('log');
    const say = async (text: string, answer: RegExp): Promise<string> => {
      await typeInto(page, page.getByRole('textbox', { name: 'Message' }), text);
      await page.keyboard.press('Enter');
      return log.getByText(answer).last().textContent();
    };
    await say('What does PRD-1107 mean?', /Refresh routing/);
    await say('The finance ledger shows last year', /no reliable answer/);
    await press(page, button(page, 'Open a ticket'));
    await press(page, button(page, 'Acme 苏州仓库'));
    await button(page, 'One module is blocked').waitFor();
    await give(page.getByRole('textbox', { name: 'Message' }), 'paste', 'ledger.png');
    await button(page, 'Remove ledger.png').waitFor();
    await press(page, button(page, 'Send'));
    await log.getByText('I will attach the file to the ticket.').waitFor();
    const no = numberIn(await say('3', /I have opened ticket/));
    expect(await ticket(no)).toMatchObject({
      channel: 'chatbot',
      site: 'acme-suzhou',
      module: 'finance',
      level: 'P2',
    });
    expect(Object.values((await ticket(no))?.attachmentNames ?? {})).toEqual(['ledger.png']);
    await press(page, button(page, 'My tickets'));
    await log.getByText(new RegExp(`^${no} .*P2`)).waitFor();
    await expectUsable(page);
  });

  test('the widget on another site opens a P1 with the ERP’s context, and shows the agent’s reply', async () => {
    const { visits, stack, ticket, post, faults } = its();
    const { console: origin } = stack.ready;
    const signingKey = 'a-key-of-the-journey-with-32-characters';
    const sample = join(import.meta.dirname, '../../../packages/cli/examples/widget-page.mjs');
    const erp = spawn(process.execPath, [
      sample,
      `${origin}/hooks/widget/demo-vendor/erp/widget.js`,
      signingKey,
      '0',
    ]);
    onTestFinished(() => void erp.kill());
    const url = String((await once(erp.stdout, 'data'))[0]).trim();
    const { request } = await visits.become('administrator');
    const data = {
      kind: 'widget',
      name: 'ERP',
      settings: { customer: 'acme', origins: [url] },
      credentials: { signingKey },
    };
    expect((await request.put(`${origin}/v1/channels/erp`, { data, headers: { Origin: origin } })).ok()).toBe(
      true,
    );

    const page = await visits.become('visitor');
    await page.goto(url);
    const frame = page.frameLocator('iframe');
    await frame.getByRole('button', { name: 'Open the service desk chat' }).press('Enter');
    const say = async (text: string, answer: RegExp): Promise<string> => {
      await frame.getByRole('textbox').fill(text);
      await frame.getByRole('textbox').press('Enter');
      return frame.getByText(answer).last().textContent();
    };
    await frame.getByText(/automated assistant\. Ask/).waitFor();
    const box = frame.getByRole('textbox');
    await box.fill('The system is down');
    await give(box, 'paste', 'image.png');
    await give(box, 'drop', 'log.txt', 'text/plain', 'a log');
    await frame.getByText(/^log\.txt — Only PNG/).waitFor();
    // Only the server can tell that this is no picture.
    await frame
      .locator('input[type=file]')
      .setInputFiles({ name: 'fake.png', mimeType: 'image/png', buffer: Buffer.from('text') });
    await box.press('Enter');
    await frame.getByText(/^fake\.png — Only PNG/).waitFor();
    await expect.poll(() => box.inputValue()).toBe('The system is down');
    await button(frame, 'Remove fake.png').click();
    await give(box, 'drop', '报错 2.png');
    expect(await barriersOn(page.frames()[1] as unknown as Page)).toEqual([]);
    await box.press('Enter');
    const no = numberIn(await frame.getByText(/emergency ticket/).textContent());
    expect(Object.values((await ticket(no))?.attachmentNames ?? {})).toEqual(['image.png', '报错 2.png']);
    await expect.poll(() => frame.getByRole('listitem').count()).toBe(0);
    expect(await ticket(no)).toMatchObject({
      level: 'P1',
      site: 'acme-shanghai',
      module: 'inventory',
      description: expect.stringContaining('SO-20417'),
    });
    await post(`/v1/tickets/${no}/updates`, { text: 'We are restarting the database', visibility: 'public' });
    await say('status', new RegExp(`^${no} .*P1`, 'm'));
    await frame.getByText('We are restarting the database').waitFor();
    const inner = page.frames()[1];
    expect(await barriersOn(inner as unknown as Page)).toEqual([]);
    await post(`/v1/tickets/${no}/cancel`, { reason: 'A journey' });

    // The same page under another name is another origin.
    const refusal = page.waitForEvent('console', (message) => message.text().includes('frame-ancestors'));
    await page.goto(url.replace('127.0.0.1', 'localhost'));
    await refusal;
    await expect.poll(() => page.locator('iframe').isVisible()).toBe(false);
    await page.goto('about:blank');
    faults.splice(0, Infinity, ...faults.filter((fault) => !fault.includes('frame-ancestors')));
  });

  test('self-diagnosis runs the checks on a worker, and opens a ticket whose evidence staff see', async () => {
    const { visits, ticket } = its();
    await visits.become('customer');
    let page = await visits.open('/diagnosis');
    await choose(page, page.getByRole('combobox', { name: 'Site' }), 'Acme 上海工厂');
    await choose(page, page.getByRole('combobox', { name: 'Module' }), 'Finance');
    await page.getByRole('radio', { name: 'Quantities or amounts are wrong' }).press('Space');
    await press(page, button(page, 'Run the checks'));
    await page.getByRole('status').getByText('The checks found no fault').waitFor();
    const form = await openDialog(page, button(page, 'Open a ticket with this result'));
    await press(page, button(form, 'Open the ticket'));
    await form.waitFor({ state: 'detached' });
    const no = numberIn(await page.getByRole('region', { name: 'Ticket' }).getByRole('link').textContent());
    expect(await ticket(no)).toMatchObject({ channel: 'self-diagnosis', module: 'finance' });
    await expectUsable(page);
    await visits.become('agent');
    page = await visits.open(`/tickets/${no}`);
    await page.getByRole('region', { name: 'Self-diagnosis' }).getByText('finance-answers').waitFor();
  });

  test('a customer allows a remote session, and signs a visit’s report on the engineer’s phone', async () => {
    const { visits, ticket, post } = its();
    const no = await createTicket(its(), { type: 'incident', impact: 'module', urgency: 'high' });
    await post(`/v1/tickets/${no}/remote-sessions`, { tool: 'ToDesk', purpose: 'Read the log' });
    await visits.become('customer');
    let page = await visits.open('/');
    const request = page.getByRole('article', { name: no });
    await press(page, button(request, 'Allow'));
    await request.waitFor({ state: 'detached' });
    await post(`/v1/remote-sessions/${no}-R1/start`, {});
    await post(`/v1/remote-sessions/${no}-R1/end`, { summary: 'The scanner is broken' });

    await visits.become('engineer');
    page = await visits.open(`/tickets/${no}`);
    const form = await openDialog(page, button(page, 'Dispatch an engineer'));
    await choose(page, form.getByRole('combobox', { name: 'Engineer' }), '吴涛');
    await form.getByRole('textbox', { name: 'Checklist' }).fill('Replace the scanner');
    await press(page, button(form, 'Dispatch an engineer'));
    await page.getByRole('link', { name: 'Visit V1' }).waitFor();

    await page.setViewportSize({ width: 390, height: 844 });
    await visits.open(`/visits/${no}-V1`);
    await press(page, button(page, 'Check in'));
    await page.getByRole('radio', { name: 'Done', exact: true }).press('Space');
    await page.getByRole('textbox', { name: 'What was done' }).fill('Replaced it');
    await expectUsable(page);
    await press(page, button(page, 'Check out'));
    const signing = await openDialog(page, button(page, 'Customer signs here'));
    await signing.getByRole('textbox').fill('王芳');
    await press(page, button(signing, 'Sign the report'));
    await signing.getByText('Sign in the box first.').waitFor();
    await signing.getByRole('img', { name: 'Signature' }).click();
    await press(page, button(signing, 'Sign the report'));
    await signing.waitFor({ state: 'detached' });
    await page.getByText(/Signed by 王芳 on the engineer’s device/).waitFor();
    await expectUsable(page);
    const { clocks, work } = await ticket(no);
    expect(clocks.find(({ name }) => name === 'arrival')?.state).toBe('met');
    expect(work.map(({ source }) => source)).toEqual([`${no}-R1`, `${no}-V1`]);
  });
};
