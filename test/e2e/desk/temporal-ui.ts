import { personOf } from '@perennial/devstack/demo/people';
import type { DemoPeople } from '@perennial/devstack/ready';
import { systemActor } from '@perennial/domain/scope/rules';
import { markdownText } from '@perennial/domain/text/rules';
import { awkwardTexts, squeezed } from '@perennial/testkit/awkward-text';
import { type Aside, openAside } from '@perennial/testkit/stack/aside';
import type { TestStack } from '@perennial/testkit/stack/start';
import type { Browser, Response } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { openBrowser } from '../browser/open.ts';
import { signIn } from '../browser/sign-in.ts';
import { temporalUiText } from '../browser/temporal-ui.ts';
import { sharedStack } from './stack.ts';

const title = '**Lot 8812** of [Mrs Ouyang](/docs) is missing';
const scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'journey' };
let stack: TestStack;
let aside: Aside;
let browser: Browser;
let people: DemoPeople;
let no: string;
/** The ticket's link, which opens its summary and details. */
let address: string;

beforeAll(async () => {
  stack = await sharedStack();
  aside = await openAside(stack);
  browser = await openBrowser();
  const { keys, intake } = stack.ready;
  if (!keys || !stack.ready.people) throw new Error('the demo has no keys or no people');
  people = stack.ready.people;
  const opened = await fetch(`${intake}/v1/tickets`, {
    method: 'POST',
    headers: { 'Authorization': `Bearer ${keys.agent}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({
      title,
      description: title,
      module: 'inventory',
      site: 'acme-shanghai',
      impact: 'site',
      urgency: 'critical',
      requester: { name: 'Wang Fang' },
    }),
  });
  const ticket: { no: string; links: { temporal: string } } = JSON.parse(await opened.text());
  no = ticket.no;
  const handle = aside.temporal.client.workflow.getHandle(`ticket/demo-vendor/${no}`);
  await vi.waitFor(() => handle.describe(), { timeout: 60_000, interval: 200 });
  address = ticket.links.temporal;
});
afterAll(async () => {
  await browser.close();
  await aside.close();
});

type Decode = { status: number; requestId: string | undefined };
type Look = { text: string; decodes: Decode[]; stored: string };

/** Asks the browser nothing: an answer may come while its page is being closed. */
const decodeOf = (response: Response): Decode => ({
  status: response.status(),
  requestId: response.headers()['x-request-id'],
});

/** What Temporal itself answered: payloads as the server holds them. */
const payloadsIn = (answers: string[]): string =>
  [...answers.join('\n').matchAll(/"data":\s*"([^"]+)"/g)]
    .map(([, data = '']) => Buffer.from(data, 'base64').toString('utf8'))
    .join('\n');

/** The run as somebody sees it, once all of this is shown, and payloads were to be decoded more than `asked` times. */
const lookAt = async (
  role: 'agent' | 'customer' | undefined,
  shown: string[],
  asked: number,
): Promise<Look> => {
  const context = await browser.newContext({ viewport: { width: 1360, height: 1200 }, locale: 'en-GB' });
  try {
    if (role !== undefined) await signIn(context, stack.ready.intake, people[role]);
    const page = await context.newPage();
    const decodes: Decode[] = [];
    const said: Promise<string>[] = [];
    page.on('response', (response) => {
      if (response.request().method() === 'POST' && response.url().includes('/codec/decode'))
        decodes.push(decodeOf(response));
    });
    page.on('requestfinished', (request) => {
      if (request.url().startsWith(`${stack.ready.temporalUi}/api/`))
        said.push(
          // What is still on its way when the page has been read is not part of it.
          request
            .response()
            .then(
              (response) => response?.text() ?? '',
              () => '',
            )
            .catch(() => ''),
        );
    });
    await page.goto(address);
    let text = '';
    await vi.waitFor(
      async () => {
        text = await temporalUiText(page);
        for (const part of shown) expect(text).toContain(part);
        expect(decodes.length).toBeGreaterThan(asked);
      },
      { timeout: 30_000, interval: 200 },
    );
    return { text, decodes: [...decodes], stored: payloadsIn(await Promise.all(said)) };
  } finally {
    await context.close();
  }
};

const trail = async (person: string) =>
  (await aside.store.audit.stream(scope, `codec/${person}`, { limit: 500 })).items;

test('an agent who has signed in reads summary, details and current details; each decode is on record', async () => {
  const shown = [`${no} · P1 · acme · ${title}`, '站点 acme-shanghai，模块 inventory', '时限：首次响应'];
  const { text, decodes, stored } = await lookAt('agent', shown, 3);
  expect(text).not.toContain('/sign-in');
  expect(stored.length).toBeGreaterThan(1_000);
  expect(stored.includes(title)).toBe(false);

  const events = await trail(personOf.agent);
  expect(new Set(decodes.map((d) => d.status))).toEqual(new Set([200]));
  // A page that is closed may have asked once more than it was answered.
  expect(events.map((event) => event.record.id)).toEqual(
    expect.arrayContaining(decodes.map((d) => d.requestId)),
  );
  for (const event of events)
    expect(event).toMatchObject({
      action: 'codec.decoded',
      actor: { id: personOf.agent, kind: 'person' },
      changes: expect.arrayContaining([{ path: '/namespace', old: null, new: 'default' }]),
    });
});

test.each([
  { who: 'nobody', role: undefined, status: 401 },
  { who: "a customer's user", role: 'customer', status: 403 },
] as const)('$who reads ciphertext, and where to sign in', async ({ role, status }) => {
  const shown = ['Sign in as one of them', `${stack.ready.intake}/sign-in`];
  const { text, decodes } = await lookAt(role, shown, 0);
  expect(new Set(decodes.map((d) => d.status))).toEqual(new Set([status]));
  for (const clear of [title, 'acme-shanghai', '首次响应', 'Wang Fang']) expect(text).not.toContain(clear);
  if (role !== undefined) expect(await trail(personOf[role])).toEqual([]);
});

test("users' text is rendered as text, in a summary and in a row of the details", async () => {
  const page = await browser.newPage();
  const render = (markdown: string) =>
    page.goto(`${stack.ready.temporalUi}/render?content=${encodeURIComponent(markdown)}`);
  // The renderer curls quotes.
  const straight = (text: string): string => squeezed(text).replace(/[“”]/g, '"').replace(/[‘’]/g, "'");
  const textsOf = async (selector: string) => (await page.locator(selector).allTextContents()).map(straight);
  const markup = page.locator('body :is(a, img, b, em, strong, del, h1, ol, ul, sup)');
  const [escaped, shown] = [
    awkwardTexts.map(({ text }) => markdownText(text)),
    awkwardTexts.map((row) => straight(row.shown)),
  ];

  await render(escaped.join('\n\n'));
  await expect.poll(async () => [await textsOf('p'), await markup.count()]).toEqual([shown, 0]);
  await render(escaped.map((text) => `- ${text}`).join('\n'));
  await expect.poll(async () => [await textsOf('li'), await markup.count()]).toEqual([shown, 1]);
  await render('**bold** [link](/docs)');
  await expect.poll(() => markup.count()).toBe(2);
  await page.close();
});
