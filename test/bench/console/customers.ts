/** The inbox, the customer list and a customer's page, with a customer for every 200 tickets, and with a tenth of both. */
import { demoTenant } from '@perennial/devstack/demo/seed';
import { registers } from '@perennial/domain/customers/register/schema';
import { systemActor } from '@perennial/domain/scope/rules';
import { stepYear } from '@perennial/features/customers/contract-year/actions/step';
import type { Store } from '@perennial/features/store';
import { percentile, percentileOf, resultOf } from '@perennial/testkit/bench/statistics';
import { addContracts, withStack } from '../contract-year/years.ts';
import type { Measured, Say } from '../part.ts';
import { seedTickets } from './seed.ts';

const scope = { tenant: demoTenant, actor: systemActor, requestId: 'bench' };
const requestsEach = 40;

/** The requests that each screen sends together. */
const screens = {
  inbox: () => ['inbox'],
  team_inbox: () => ['inbox?view=team'],
  customer_list: () => ['customers'],
  customer_page: (i: number) => [
    `customers/customer-${i}`,
    `inbox?view=open&days=92&limit=8&customer=customer-${i}`,
    `contracts/c-${i}/statement`,
  ],
};

/** One ticket in a hundred is open. The measured lead has a tenth of those, and another tenth is unassigned. */
const seed = async (store: Store, tickets: number, customers: number): Promise<void> => {
  const years = await addContracts(store, customers, new Date().getUTCFullYear());
  const sites = years.map((_, i) =>
    registers.sites.parse({ id: `site-${i}`, name: `Site ${i}`, customer: `customer-${i}` }),
  );
  await store.registers.put(scope, 'sites', sites, undefined);
  for (const year of years) await stepYear({ store, now: Date.now, consoleUrl: '' }, year);
  // No worker finishes these jobs, so the relay would keep restarting them.
  for (const year of years) await store.jobs.setDue('contract-year', year, Date.now() + 86_400_000);
  await seedTickets(store, tickets, {
    maxOpen: tickets / 100,
    edit: (record) => {
      const i = record.number % customers;
      const assignee = record.number % 10 === 1 ? 'chen-jie' : 'li-wei';
      return {
        ...record,
        customer: `customer-${i}`,
        site: `site-${i}`,
        contract: { id: `c-${i}`, version: 1 },
        ...(record.number % 10 > 0 && { assignee }),
      };
    },
  });
};

const measure = (reps: number, say: Say, tickets: number) =>
  withStack(async ({ ready }, store) => {
    const customers = Math.ceil(tickets / 200);
    await seed(store, tickets, customers);
    const { secret } = await store.keys.create(scope, {
      role: 'lead',
      person: 'chen-jie',
      name: 'bench',
      expiresAt: Date.now() + 3_600_000,
    });
    const get = async (path: string): Promise<void> => {
      const response = await fetch(`${ready.intake}/v1/${path}`, {
        headers: { Authorization: `Bearer ${secret}` },
      });
      const text = await response.text();
      if (!response.ok) throw new Error(`${path} returned ${response.status}: ${text.slice(0, 400)}`);
    };
    const time = async (paths: string[]): Promise<number> => {
      const began = performance.now();
      await Promise.all(paths.map(get));
      return performance.now() - began;
    };
    // Indexing the seeded tickets would otherwise compete with the requests.
    while (await store.search.index());
    say(`seeded ${customers} customers and ${tickets} tickets`);
    const coldMs = await time(screens.customer_list());
    const runs: Record<string, number[][]> = {};
    for (const [name, pathsOf] of Object.entries(screens)) {
      const all: number[][] = Array.from({ length: reps + 1 }, () => []);
      for (const [rep, took] of all.entries())
        for (let i = 0; i < requestsEach; i += 1)
          took.push(await time(pathsOf((rep * requestsEach + i) % customers)));
      // The first repetition compiles the code.
      runs[name] = all.slice(1);
    }
    return { coldMs, runs };
  });

export const customerPages = async (reps: number, say: Say, tickets: number): Promise<Measured> => {
  const small = await measure(reps, say, Math.ceil(tickets / 10));
  const large = await measure(reps, say, tickets);
  const results = Object.entries(large.runs).flatMap(([name, runs]) => [
    percentileOf(`${name}_p95_ms`, runs, 95, 'ms', { op: '<=', target: 200 }),
    resultOf(
      `${name}_growth`,
      [percentile(runs.flat(), 95) / percentile(small.runs[name]?.flat() ?? [], 95)],
      'x',
      { op: '<=', target: 3 },
    ),
  ]);
  return { results: [...results, resultOf('customer_list_uncached_ms', [large.coldMs], 'ms')], failed: [] };
};
