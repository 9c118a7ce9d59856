/** The checkers that need no markers and no tally, for the stack of any test that has used the product. */
import { join } from 'node:path';
import type { TestStack } from '@perennial/testkit/stack/start';
import { listAll } from '../world/client.ts';
import { openMailbox } from '../world/mailbox.ts';
import { addPerson, type Fault, newCustomer, newVendor, type World } from '../world/model.ts';
import { figureFaults } from './figures.ts';
import { lastingFaults } from './lasting.ts';
import { logFaults, textOf } from './logs.ts';
import type { ListedTicket } from './shapes.ts';
import { conversationFaults } from './tickets.ts';
import { type IsOurs, wordingFaults } from './wording.ts';

/** Each costs about two seconds. */
const maxCustomers = 4;

/** A journey's users also write English, and choose ids. Ours are the words of our English mail, and generated ids. */
const ourWords = (): IsOurs => {
  // A ticket quotes the chat and the self-diagnosis in their user's language.
  const catalogues = '{messages/src/en/mail/!(chat),features/src/*/!(diagnosis)/messages/en}.ts';
  const english = textOf(join(import.meta.dirname, '../../../packages'), catalogues);
  return (flaw, words) => {
    // Users also write short sentences of ours, such as "The system is down".
    if (flaw === 'an English sentence') return words.split(' ').length > 4 && english.includes(words);
    return flaw !== 'a raw id' || /-[\da-f]{10,}$/.test(words);
  };
};

const recordFaults = async (world: World, key: string): Promise<Fault[]> => {
  const vendor = { ...newVendor(''), isTallied: false };
  const lead = Object.assign(addPerson(vendor, { id: '', name: '', email: 'a lead' }), { token: key });
  const tickets = await listAll<ListedTicket>(world, lead, '/v1/tickets');
  const customers = [...new Set(tickets.map(({ customer }) => customer))].slice(0, maxCustomers);
  vendor.customers = customers.map((id) => newCustomer(id, []));
  return [
    ...(await figureFaults(world, vendor, tickets)),
    ...(await conversationFaults(
      world,
      vendor,
      tickets.map(({ no }) => no),
    )),
  ];
};

/** With a lead's API key, it also compares that vendor's figures and counts its mail. */
export const journeyFaults = async ({ ready, dir }: TestStack, key?: string): Promise<Fault[]> => {
  const faults: Fault[] = [];
  const world: World = {
    urls: ready,
    dir,
    operations: new Map(),
    mailbox: openMailbox(join(dir, 'mail')),
    vendors: [],
    webhookCalls: [],
    markers: new Map(),
    step: 0,
    outcomes: new Map(),
    report: (fault) => faults.push(fault),
    restartWorker: () => Promise.reject(new Error('The checkers restart nothing')),
  };
  if (key) faults.push(...(await lastingFaults(() => recordFaults(world, key))));
  const isOurs = ourWords();
  for (const mail of await world.mailbox.all()) faults.push(...wordingFaults(mail, [], isOurs));
  return [...faults, ...logFaults(dir)];
};
