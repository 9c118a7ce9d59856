/** Contract years with 60 obligations each: the portfolio over all of them, and the histories of whole years. */
import { join } from 'node:path';
import { demoContracts } from '@perennial/devstack/demo/contracts';
import { demoTenant, seedDemo } from '@perennial/devstack/demo/seed';
import { rootOf } from '@perennial/devstack/here';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { customerRow } from '@perennial/domain/customers/register/schema';
import type { Job } from '@perennial/domain/platform/background/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { instantOn } from '@perennial/domain/time/dates';
import { stepYear } from '@perennial/features/customers/contract-year/actions/step';
import { planYear } from '@perennial/features/customers/contract-year/rules/plan';
import { openStore } from '@perennial/features/open-store';
import { evidenceSources } from '@perennial/features/platform/evidence/collect';
import type { Store } from '@perennial/features/store';
import { percentileOf, resultOf } from '@perennial/testkit/bench/statistics';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { playYears } from '@perennial/worker/testing/play-year';
import type { Part } from '../part.ts';

const scope = { tenant: demoTenant, actor: systemActor, requestId: 'bench' };
const thisYear = new Date().getUTCFullYear();
const [month, quarter] = [{ every: 'month' }, { every: 'quarter' }] as const;

/** With four quarterly reports, the annual review and the renewal, these are 60. */
const schedule = {
  'health-check': month,
  'training': month,
  'document-review': month,
  'drill': quarter,
  'security-review': quarter,
  'survey': quarter,
  'assessment': quarter,
  'version-plan': { every: 'half-year' },
} as const;

const contractOf = (i: number, year: number) => {
  const [, plain] = demoContracts(year);
  if (!plain) throw new Error('the demo has no plain contract');
  const obligations = { owner: 'he-jing', schedule };
  return { ...plain, id: `c-${i}`, customer: `customer-${i}`, to: `${year}-12-31`, obligations };
};

export const addContracts = async (store: Store, count: number, year: number): Promise<Job[]> => {
  const first = contractOf(0, year);
  const contracts = Array.from({ length: count }, (_, i) => ({
    ...first,
    id: `c-${i}`,
    customer: `customer-${i}`,
  }));
  const customers = contracts.map(({ customer: id }) => customerRow.parse({ id, name: id }));
  await store.registers.put(scope, 'customers', customers, undefined);
  for (const contract of contracts) await store.contracts.put(scope, contract, { reason: undefined });
  return contracts.map(({ id }) => ({ tenant: demoTenant, id: `${id}.${year}` }));
};

export const withStack = async <T>(use: (stack: TestStack, store: Store) => Promise<T>): Promise<T> => {
  const stack = await startStack({
    services: ['intake'],
    mail: false,
    serviceEnv: { LOG_LEVEL: 'error' },
    seed: (addresses) =>
      seedDemo({ ...addresses, dir: join(rootOf(), addresses.mail, '..'), stories: false }),
  });
  const store = openStore({ uri: stack.ready.mongodb });
  try {
    return await use(stack, store);
  } finally {
    await store.close();
    await stack.stop();
  }
};

const filters = ['', 'state=overdue', 'state=all', 'owner=he-jing', 'customer=customer-1', 'cursor=50'];

/** The years are planned on their first day and advanced by a month, so each has open and overdue obligations. */
export const portfolio: Part<{ years: number }> = ({ years }, reps, say) =>
  withStack(async ({ ready }, store) => {
    const jobs = await addContracts(store, years, thisYear);
    for (const at of [Date.UTC(thisYear, 0, 1), Date.UTC(thisYear, 1, 2)])
      for (const job of jobs) await stepYear({ store, now: () => at, consoleUrl: '' }, job);
    // Without a worker, nothing but the requests below should load the machine.
    for (const job of jobs) await store.jobs.setDue('contract-year', job, Date.now() + dayMs);
    const timed = async (path: string): Promise<number> => {
      const began = performance.now();
      const response = await fetch(`${ready.intake}/v1/contract-years${path}`, {
        headers: { Authorization: `Bearer ${ready.keys?.lead}` },
      });
      const text = await response.text();
      if (!response.ok) throw new Error(`${path} answered ${response.status}: ${text.slice(0, 400)}`);
      return performance.now() - began;
    };
    const [lists, pages]: [number[][], number[][]] = [[], []];
    for (let rep = 0; rep < reps; rep += 1) {
      const [list, page]: [number[], number[]] = [[], []];
      for (let i = 0; i < 30; i += 1) {
        list.push(await timed(`?${filters[i % filters.length]}`));
        page.push(await timed(`/${jobs[i % jobs.length]?.id}`));
      }
      lists.push(list);
      pages.push(page);
      say(`portfolio of ${years} years ${rep + 1}/${reps}: ${Math.round(Math.max(...list))} ms at most`);
    }
    return [
      percentileOf('portfolio_p95_ms', lists, 95, 'ms', { op: '<=', target: 300 }),
      percentileOf('year_page_p95_ms', pages, 95, 'ms'),
    ];
  });

/**
 * One in 50 of the years runs from its first day until it closes, with skipped time. Each obligation gets its evidence
 * at another time, so each wakes the workflow; every fifth gets it after its escalation.
 */
export const histories: Part<{ years: number }> = ({ years }, _, say) =>
  withStack(async ({ ready }, store) => {
    const year = thisYear - 2;
    const contract = contractOf(0, year);
    const evidence = planYear({ contract, year: contract }).map(({ id, kind, from, dueOn }, i): Evidence => {
      const at =
        instantOn(contract.timeZone, dueOn, 10) + (i % 5 === 0 ? 9 : -1 - (i % 20)) * dayMs + i * 60_000;
      const about = instantOn(contract.timeZone, from);
      return { id, kind, at, about, service: 'desk', basis: 'signed', title: { zh: id, en: id }, link: '/' };
    });
    const jobs = await addContracts(store, Math.ceil(years / 50), year);
    evidenceSources.push(async () => evidence);
    try {
      const runs = await playYears({
        temporal: { address: ready.temporal, namespace: ready.namespace },
        consoleUrl: '',
        jobs,
        from: instantOn(contract.timeZone, contract.from),
        wakeAt: evidence.map(({ at }) => at).sort((a, b) => a - b),
        around: (_job, _at, step) => step(store),
      });
      const closed = await Promise.all(jobs.map(({ id }) => store.contractYears.get(scope, id)));
      if (closed.some((one) => one?.summary.done !== 60))
        throw new Error('a year closed without 60 completed obligations');
      say(`${jobs.length} whole years; the first has runs of ${runs[0]?.join(' + ')} events`);
      return [
        resultOf('longest_history_events', [Math.max(...runs.flat())], 'events', { op: '<', target: 1_000 }),
        resultOf(
          'events_per_year',
          runs.map((lengths) => lengths.reduce((a, b) => a + b)),
          'events',
        ),
      ];
    } finally {
      evidenceSources.pop();
    }
  });
