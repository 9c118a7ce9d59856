/** Pages of the stack that `npm start` runs. */
import { dirOf, rootOf } from '@perennial/devstack/here';
import { type Ready, readReady } from '@perennial/devstack/ready';
import type { Browser } from 'playwright-core';
import { signIn } from '../browser/sign-in.ts';
import { shoot } from './shoot.ts';

export const desk = {
  viewport: { width: 1360, height: 860 },
  locale: 'en-GB',
  timezoneId: 'Asia/Shanghai',
} as const;

/** A ticket somebody works on: the stack numbers it after those of the demo's past. */
const atWork = async ({ intake, keys }: Ready): Promise<string> => {
  const path = '/v1/tickets?customer=bohai&state=in-progress&limit=1';
  const answer = await fetch(`${intake}${path}`, { headers: { Authorization: `Bearer ${keys?.agent}` } });
  const { items }: { items: { no: string }[] } = JSON.parse(await answer.text());
  const [first] = items;
  if (!first) throw new Error('nobody works on a ticket of the demo');
  return first.no;
};

export const shootStack = async (browser: Browser): Promise<void> => {
  const ready = readReady(dirOf(rootOf()));
  if (!ready?.keys || !ready.people) throw new Error('nothing runs here: npm start first, with the demo');
  const context = await browser.newContext(desk);
  // Temporal UI shows payloads in clear to the vendor's staff alone.
  await signIn(context, ready.intake, ready.people.agent);
  const no = await atWork(ready);
  const run = encodeURIComponent(`ticket/demo-vendor/${no}`);
  await shoot(context, [
    { name: 'console', url: `${ready.console}/?lang=en`, shows: 'Inventory' },
    { name: 'ticket', url: `${ready.console}/tickets/${no}?lang=en`, shows: '平台组' },
    { name: 'api', url: `${ready.intake}/docs` },
    {
      name: 'temporal',
      url: `${ready.temporalUi}/namespaces/${ready.namespace}/workflows/${run}`,
      // Its input, once it is decoded.
      shows: '"urgency"',
    },
  ]);
};
