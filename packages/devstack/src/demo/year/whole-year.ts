/** What `demo:year` adds to the seeds of `npm start`: four quarters of tickets, and their signed reports. */

import { periodOn } from '@perennial/domain/contracts/contract/periods';
import { reviewGate } from '@perennial/domain/contracts/quarterly-report/review';
import { siteRow } from '@perennial/domain/customers/register/schema';
import { policies } from '@perennial/domain/platform/approval/policies';
import { addMonths } from '@perennial/domain/time/dates';
import { monitorBody, withDefaults } from '@perennial/features/prevention/monitor/model';
import { endOf, startOf } from '@perennial/store/contracts/contract/effective';
import { type DemoContract, demoStart, mainContractAt, pastContract } from '../contracts.ts';
import { seedChanges } from '../history/changes.ts';
import { casesOf } from '../history/seed.ts';
import { withPast, type YearSeed } from './past.ts';
import { dayIn, described } from './prevention.ts';
import { pastTicket } from './tickets.ts';

/**
 * Adds the contract that ended the day before the demo's main one began, and returns its id. The main one moves to a
 * new site, because it would otherwise count as the renewal.
 */
export const addPastContract = (uri: string, from = addMonths(demoStart(Date.now()), -12)): Promise<string> =>
  withPast(
    { uri, contract: 'acme-service', until: Date.parse(addMonths(from, -1)) },
    async ({ store, scope, contract: main }) => {
      const reason = 'demo history';
      const put = ({ contract, draft }: DemoContract) =>
        store.contracts.put(scope, contract, { draft, reason });
      const site = siteRow.parse({ id: 'acme-chengdu', name: 'Acme 成都工厂', customer: 'acme' });
      await store.registers.put(scope, 'sites', [site], reason);
      await put(mainContractAt(site.id, main.from, 1));
      return (await put(pastContract(from, 1))).id;
    },
  );

/** Each quarter has three quarters of the demo's cases, and not the same ones. */
export const seedDesk: YearSeed = async (past) => {
  const cases = casesOf().lastQuarter.filter(
    ({ site, type }) => site.startsWith('acme-') && type !== 'request',
  );
  for (let quarter = 0; quarter < 4; quarter += 1) {
    const first = dayIn(past, addMonths(past.contract.from, 3 * quarter));
    for (const of of cases.filter((_, i) => i % 4 !== quarter)) await pastTicket(past, first + of.on[0], of);
  }
  await seedChanges(past.store, past.scope, startOf(past.contract) + 182 * 86_400_000);
};

export const seedQuarterlyReports: YearSeed = async (past) => {
  const { store, scope, contract, on, sign } = past;
  const { id, customer, from } = contract;
  for (const quarter of [1, 2, 3, 4])
    await on(dayIn(past, addMonths(from, 3 * quarter)) + 9, async () => {
      const key = {
        contract: id,
        period: periodOn(contract, 'quarter', addMonths(from, 3 * (quarter - 1))).name,
      };
      const sealed = await store.quarterlyReports.review(scope, key);
      if (!sealed) throw new Error(`The demo has no contract ${id}`);
      const { no: approval } = await sign({
        tenant: scope.tenant,
        customer,
        ...described(key.period),
        policy: policies.report,
        subject: { type: 'contract', id },
        gate: reviewGate(key.period),
        record: {
          type: 'quarterly-report',
          id: `${id}.${key.period}`,
          version: sealed.review.attempt,
          hash: sealed.hash,
        },
      });
      await store.quarterlyReports.reviewed(scope, key, { approval, state: 'sent', letters: [] });
    });
};

/** Days of the year on which the plant was down, and for how many minutes. */
const outages = new Map([
  [41, 35],
  [132, 110],
  [209, 20],
  [300, 50],
]);

/** A monitor that was read once a day, and removed at the end of the year. It opens no ticket. */
export const seedAvailability: YearSeed = async ({ store, scope, contract, at, on }) => {
  const [id, site] = ['history', await store.registers.get(scope, 'sites', 'acme-shanghai')];
  if (!site) throw new Error('The demo has no site acme-shanghai');
  const watched = {
    name: 'ERP',
    probe: { how: 'http', url: 'site:/' },
    everyMs: 86_400_000,
    failAfter: 1,
    recoverAfter: 1,
    level: 'none',
  };
  const put = [{ id, settings: withDefaults(monitorBody.parse(watched)) }];
  await on(0, () => store.monitors.save(scope, site, { put, reason: undefined }));
  for (let day = 0; day < 365; day += 1)
    await on(day, async (start) => {
      const end = start + (outages.get(day) ?? 0) * 60_000;
      const result = (instant: number, verdict: 'up' | 'down') => ({
        at: instant,
        verdict,
        tookMs: 120,
        evidence: '',
      });
      const results = [...(end > start ? [result(start, 'down')] : []), result(end, 'up')];
      await at(end, () => store.monitors.record([{ tenant: scope.tenant, site: site.id, id, results }]));
    });
  await at(endOf(contract), () =>
    store.monitors.save(scope, site, { put: [], remove: [id], reason: 'demo history' }),
  );
};
