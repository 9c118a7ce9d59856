/** Fills an empty stack with the demo; on a stack that has it already, answers the same keys again. */

import { join } from 'node:path';
import { chinaYears } from '@perennial/domain/contracts/calendar/china/index';
import { calendarOf } from '@perennial/domain/contracts/calendar/holiday-set/resolve';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { readJson, writeJson } from '../process/files.ts';
import type { Addresses, Demo, DemoPeople } from '../ready.ts';
import { postArticles } from './articles.ts';
import { demoCalendar, demoDrafts, demoStart } from './contracts.ts';
import type { DemoErp } from './erp.ts';
import { seedFieldSupport } from './field-support.ts';
import { seedHistory } from './history/seed.ts';
import { postImprovements } from './improvements.ts';
import { createDemoKeys } from './keys.ts';
import { seedMonitors } from './monitors.ts';
import { seedPeople } from './people.ts';
import { postTo } from './post.ts';
import { demoRegisters } from './registers.ts';
import { demoStories, playStories } from './tickets.ts';
import { demoFreezes, demoVersionPlans } from './versions.ts';
import { seedDashboardsFrom } from './year/dashboards.ts';
import { firstYearOf, markAsDemo } from './year/mark.ts';
import { demoTenant, withPast } from './year/past.ts';
import { yearSeeds } from './year/seeds.ts';

/** Addresses of the running services, and the data folder in which `demo.json` remembers what was seeded. */
export type DemoTarget = Addresses & {
  dir: string;
  /** Tickets in all states; they need the worker. Default true. */
  stories?: boolean;
  /** Two quarters of tickets that are over. Default false: tests count what they have opened. */
  history?: boolean;
  /** The stack's demo ERP, for the history's dashboards. */
  erp?: () => Promise<DemoErp | undefined>;
};

export { demoTenant };

const scope: Scope = { tenant: demoTenant, actor: systemActor, requestId: 'demo-seed' };

/** Of what an older demo has put there otherwise. */
const reason = 'the demo of this version';

/** Registers, calendar and contracts; putting them again changes nothing. */
export const seedRegisters = async (store: Store, intake: string, now: number): Promise<string[]> => {
  const rows = demoRegisters(intake);
  await store.registers.put(scope, 'customers', rows.customers, reason);
  await store.registers.put(scope, 'sites', rows.sites, reason);
  await store.registers.put(scope, 'people', rows.people, reason);
  await store.registers.put(scope, 'rotas', rows.rotas, reason);
  await store.registers.put(scope, 'groups', rows.groups, reason);
  await store.registers.put(scope, 'modules', rows.modules, reason);
  await store.registers.put(scope, 'interfaces', rows.interfaces, reason);
  await store.registers.put(scope, 'changes', rows.changes, reason);
  const file = demoCalendar();
  const { version } = await store.calendars.put(scope, calendarOf(file, 1, chinaYears), { file, reason });
  const year = new Date(now).getUTCFullYear();
  // A demo that is seeded again keeps its term.
  const since = (await store.contracts.get(scope, 'acme-service'))?.from ?? demoStart(now);
  await store.registers.put(scope, 'freezes', demoFreezes, reason);
  await store.registers.put(scope, 'version-plans', demoVersionPlans(year), reason);
  for (const { contract, draft } of demoDrafts(since, version))
    await store.contracts.put(scope, contract, { draft, reason });
  return rows.sites.map((s) => s.id);
};

/** What is there so far; a start that dies goes on from it. */
type Begun = Pick<Demo, 'keys' | 'sites'> & {
  /** When it began, epoch ms: what is sent again has to say the same, to the letter. */
  since?: number;
  people?: Partial<DemoPeople>;
  complete?: DemoPeople;
  /** Numbers of the tickets that are over. */
  past?: number[];
  /** The year's seeds that have run. */
  seeded?: string[];
  played?: boolean;
};

const demoAddress = (intake: string) => {
  const { people } = demoRegisters(intake);
  return (id: string): string =>
    people.find((one) => one.id === id)?.contacts.email ?? `${id}@vendor.example`;
};

export const seedDemo = async (target: DemoTarget): Promise<Demo> => {
  const file = join(target.dir, 'demo.json');
  const store = openStore({ uri: target.mongodb });
  try {
    const before = readJson<Begun>(file);
    const known = before && (await store.keys.find(before.keys.agent)) !== undefined;
    const { stories = true } = target;
    if (known && (before.played || !stories) && before.complete)
      return { keys: before.keys, sites: before.sites, people: before.complete };
    const now = (known ? before.since : undefined) ?? Date.now();
    const sites = await seedRegisters(store, target.intake, now);
    await seedMonitors(store, scope, reason);
    // The history's reports need an issuer.
    if (target.history) await store.identity.vendors.giveName(scope, '青禾软件 Qinghe Software', reason);
    let begun: Begun = known
      ? { ...before, sites, since: now }
      : { keys: await createDemoKeys(store, now), sites, since: now };
    const remember = (more: Partial<Begun>): void => {
      begun = { ...begun, ...more };
      writeJson(file, begun);
    };
    // The keys first: a start that dies now goes on with them.
    remember({});
    const [people] = await Promise.all([
      seedPeople({
        store,
        intake: target.intake,
        scope,
        emailOf: demoAddress(target.intake),
        known: begun.people ?? {},
        save: (some) => remember({ people: some }),
      }),
      target.history && !begun.played
        ? seedHistory({
            store,
            scope,
            now,
            numbers: begun.past,
            registers: demoRegisters(target.intake),
            keep: (past) => remember({ past }),
          })
        : undefined,
    ]);
    remember({ complete: people });
    if (stories && !begun.played) {
      const post = postTo(target.intake, begun.keys);
      await playStories(post, demoStories(now));
      await postImprovements(post, now);
      await postArticles(post);
      if (target.history) await seedFieldSupport(store, scope, post);
      // Last, so that the records above keep their numbers.
      if (target.history)
        await withPast({ uri: target.mongodb, contract: 'acme-service', until: now }, async (past) => {
          await markAsDemo(past);
          const seeds = { ...yearSeeds, ...(target.erp && { dashboards: seedDashboardsFrom(target.erp) }) };
          for (const [name, seed] of Object.entries(seeds)) {
            if (begun.seeded?.includes(name)) continue;
            await seed(past);
            remember({ seeded: [...(begun.seeded ?? []), name] });
          }
          await store.jobs.setDue('contract-year', firstYearOf(past), 0);
        });
      remember({ played: true });
    }
    return { keys: begun.keys, sites, people };
  } finally {
    await store.close();
  }
};
