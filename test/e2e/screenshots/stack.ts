/** Pages of the stack that `npm start` runs. */
import { dirOf, rootOf } from '@perennial/devstack/here';
import { type Ready, readReady } from '@perennial/devstack/ready';
import type { Browser } from 'playwright-core';
import { signIn } from '../browser/sign-in.ts';
import { shoot, workflowLink } from './shoot.ts';

export const desk = {
  viewport: { width: 1440, height: 900 },
  locale: 'en-GB',
  timezoneId: 'Asia/Shanghai',
} as const;

/** The number of a demo ticket depends on the date, because the tickets of past quarters come first. */
const ticketWith = async ({ intake, keys }: Ready, filter: string): Promise<string> => {
  const answer = await fetch(`${intake}/v1/tickets?${filter}`, {
    headers: { Authorization: `Bearer ${keys?.agent}` },
  });
  const { items }: { items: { no: string }[] } = JSON.parse(await answer.text());
  const [first] = items;
  if (!first) throw new Error(`the demo has no ticket with ${filter}`);
  return first.no;
};

export const shootStack = async (browser: Browser): Promise<void> => {
  const ready = readReady(dirOf(rootOf()));
  if (!ready?.keys || !ready.people) throw new Error('nothing runs here: npm start first, with the demo');
  const context = await browser.newContext(desk);
  // Temporal UI shows payloads in clear to the vendor's staff alone.
  await signIn(context, ready.intake, ready.people.agent);
  const no = await ticketWith(ready, 'customer=bohai&state=in-progress');
  const waiting = await ticketWith(ready, 'customer=acme&state=waiting');
  await shoot(context, [
    { name: 'console', url: `${ready.console}/?lang=en`, shows: 'Unassigned' },
    { name: 'inbox', url: `${ready.console}/inbox?view=team&lang=en`, shows: 'Urgent' },
    { name: 'customer', url: `${ready.console}/customers/acme?lang=en`, shows: 'Balance due' },
    { name: 'ticket', url: `${ready.console}/tickets/${no}?lang=en`, shows: 'travellers' },
    { name: 'ticket-zh', url: `${ready.console}/tickets/${waiting}?lang=zh-CN`, shows: '四位小数' },
    { name: 'search', url: `${ready.console}/search?q=拣货任务为空&lang=zh-CN`, shows: 'K-1001' },
    { name: 'report', url: `${ready.console}/reports?lang=en`, shows: 'Better' },
    { name: 'temporal', url: workflowLink(ready, `ticket/demo-vendor/${no}`), frames: 3 },
  ]);
};
