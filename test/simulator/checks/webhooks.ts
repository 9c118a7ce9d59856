/** A customer's webhook gets what a clerk of that customer may read. */
import { founderOf, type Person, type Vendor, type World } from '../world/model.ts';
import type { WebhookCall } from '../world/webhooks.ts';
import { checkReaders } from './readers.ts';

type Payload = { type: string; timestamp: string; data: { no: string } };

const readerOf = (vendor: Vendor, customer: string): Person => ({
  id: '',
  name: '',
  email: `the webhook of ${customer}`,
  ip: founderOf(vendor).ip,
  vendor,
  customer,
});

const checkCall = (world: World, vendor: Vendor, { customer, body }: WebhookCall): void => {
  const { type, timestamp, data } = JSON.parse(body) as Payload;
  const [source, sentAt] = [`${type} of ${data.no}`, Date.parse(timestamp)];
  checkReaders(world, readerOf(vendor, customer), { where: 'a webhook', source, text: body, sentAt });
  const { refiledAt = Number.POSITIVE_INFINITY } = vendor.tickets.get(data.no) ?? {};
  if (sentAt > refiledAt || body.includes('"refiledAs"'))
    world.report({ rule: 'readers', what: 'a webhook gets an event of a refiled ticket', detail: body });
};

/** Returns a function that checks the calls that have arrived since its last call. */
export const webhookChecker = (world: World): (() => void) => {
  let checked = 0;
  return () => {
    for (const call of world.webhookCalls.slice(checked))
      for (const vendor of world.vendors.filter(({ id }) => id === call.vendor))
        checkCall(world, vendor, call);
    checked = world.webhookCalls.length;
  };
};
