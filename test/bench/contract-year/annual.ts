/** The annual report and a what-if over one contract's tickets, which the real reducer has played. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { casesOf, writeCase } from '@perennial/devstack/demo/history/seed';
import { demoRegisters } from '@perennial/devstack/demo/registers';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { withPast } from '@perennial/devstack/demo/year/past';
import { addPastContract } from '@perennial/devstack/demo/year/whole-year';
import { rootOf } from '@perennial/devstack/here';
import { dayMs } from '@perennial/domain/calendar/dates';
import { startOf } from '@perennial/store/contract/effective';
import { resultOf } from '@perennial/testkit/bench/statistics';
import { startStack } from '@perennial/testkit/stack/start';
import type { Part, Say } from '../part.ts';

const writers = 4;

/** Each writer has its own range of numbers, so that they do not conflict on a page of the archive's index. */
const writeTickets = (uri: string, contract: string, count: number, say: Say): Promise<void> =>
  withPast({ uri, contract, until: Date.now() }, async ({ store, scope, contract: terms }) => {
    const cases = casesOf().lastQuarter.filter(
      ({ site, type }) => site.startsWith('acme-') && type !== 'request',
    );
    const [registers, each] = [demoRegisters(''), Math.ceil(count / writers)];
    const write = async (first: number): Promise<void> => {
      for (let i = first; i < Math.min(count, first + each); i += 1) {
        const [of, openedAt] = [
          cases[i % cases.length],
          startOf(terms) + Math.floor((i / count) * 350 * dayMs),
        ];
        const written =
          of &&
          (await writeCase(
            { store, scope, registers, now: openedAt + 60 * dayMs },
            { of, openedAt },
            100_000 + i,
          ));
        if (!written) throw new Error(`ticket ${i} did not end`);
        if (first === 0 && i % 1_000 === 999) say(`${(i + 1) * writers} of ${count} tickets`);
      }
    };
    await Promise.all(Array.from({ length: writers }, (_, i) => write(i * each)));
  });

export const annualReport: Part<{ tickets: number }> = async ({ tickets }, reps, say) => {
  const stack = await startStack({
    ...{ services: ['intake', 'reporting'], mail: false, serviceEnv: { LOG_LEVEL: 'error' } },
    seed: (addresses) =>
      seedDemo({ ...addresses, dir: join(rootOf(), addresses.mail, '..'), stories: false }),
  });
  try {
    const { mongodb, intake, reporting, keys } = stack.ready;
    const year = new Date().getUTCFullYear() - 1;
    const contract = await addPastContract(mongodb, year);
    await writeTickets(mongodb, contract, tickets, say);
    const headers = { 'authorization': `Bearer ${keys?.lead}`, 'content-type': 'application/json' };
    const measure = async (id: string, service: 'intake' | 'reporting', url: string, body?: string) => {
      const times: number[] = [];
      for (let rep = 0; rep < reps; rep += 1) {
        const began = performance.now();
        const response = await fetch(url, { headers, ...(body && { method: 'POST', body }) });
        const text = await response.text();
        times.push((performance.now() - began) / 1_000);
        if (!response.ok) throw new Error(`${id}: ${text}`);
        if (body && JSON.parse(text).whatIf.due < tickets)
          throw new Error(`${id} has missed tickets: ${text}`);
      }
      // Linux's peak resident size, which includes the process's own start.
      const peak =
        Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${stack.pids()[service]}/status`, 'utf8'))?.[1]) /
        1_024;
      return [
        resultOf(id, times, 's', { op: '<=', target: 10 }),
        resultOf(`${id}_memory`, [peak], 'MB', { op: '<', target: 400 }),
      ];
    };
    return [
      ...(await measure(
        'annual_report_pdf',
        'reporting',
        `${reporting}/exports/annual-review.pdf?no=${contract}.${year}`,
      )),
      ...(await measure(
        'what_if',
        'intake',
        `${intake}/v1/contract-years/${contract}.${year}/what-if`,
        '{"targetPercent":50}',
      )),
    ];
  } finally {
    await stack.stop();
  }
};
