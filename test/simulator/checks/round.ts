/** Runs all checkers that need the product at rest. */
import { setTimeout as sleep } from 'node:timers/promises';
import { listAll } from '../world/client.ts';
import { type Fault, founderOf, type Vendor, type World } from '../world/model.ts';
import { browser } from './browse.ts';
import { figureFaults } from './figures.ts';
import { keyFaults } from './keys.ts';
import { lastingFaults } from './lasting.ts';
import { logFaults } from './logs.ts';
import { mailChecker } from './mail.ts';
import type { ListedTicket } from './shapes.ts';
import { conversationFaults, erasureFaults, listFaults } from './tickets.ts';
import { waitingFaults } from './waiting.ts';
import { webhookChecker } from './webhooks.ts';

const stateFaults = async (world: World, vendor: Vendor): Promise<Fault[]> => {
  const tickets = await listAll<ListedTicket>(world, founderOf(vendor), '/v1/tickets');
  return [
    ...listFaults(vendor, tickets),
    ...(await keyFaults(world, vendor)),
    ...(await erasureFaults(world, vendor, tickets)),
    ...(await waitingFaults(world, vendor, tickets)),
    ...(await figureFaults(world, vendor, tickets)),
  ];
};

const mailIsSent = async (world: World, vendor: Vendor): Promise<void> => {
  const until = Date.now() + 60_000;
  for (;;) {
    const queued = await listAll<{ nextAttemptAt?: string }>(
      world,
      founderOf(vendor),
      '/v1/deliveries?state=queued',
    );
    const due = queued.filter(
      ({ nextAttemptAt }) => !nextAttemptAt || Date.parse(nextAttemptAt) <= Date.now(),
    );
    if (due.length === 0) return;
    if (Date.now() > until)
      return world.report({ rule: 'integrity', what: 'mail stays queued', detail: JSON.stringify(due[0]) });
    await sleep(300);
  }
};

export const roundOfChecks = (world: World): (() => Promise<void>) => {
  const [checkMail, checkWebhooks, browse] = [mailChecker(world), webhookChecker(world), browser(world)];
  const known = new Set<string>();
  return async () => {
    for (const vendor of world.vendors) {
      const changed = [...vendor.tickets.keys()].filter((no) => vendor.touched.has(`/v1/tickets/${no}`));
      const faults = [
        ...(await lastingFaults(() => stateFaults(world, vendor), known)),
        ...(await lastingFaults(() => conversationFaults(world, vendor, changed), known)),
      ];
      for (const fault of faults) {
        known.add(fault.what);
        world.report(fault);
      }
      await browse(vendor);
      await mailIsSent(world, vendor);
    }
    await checkMail();
    checkWebhooks();
    for (const fault of logFaults(world.dir)) world.report(fault);
  };
};
