/** The annual report and a what-if over one contract's tickets, which the real reducer has played. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { casesOf, writeCase } from '@perennial/devstack/demo/history/seed';
import { demoRegisters } from '@perennial/devstack/demo/registers';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { withPast } from '@perennial/devstack/demo/year/past';
import { addPastContract } from '@perennial/devstack/demo/year/whole-year';
import { rootOf } from '@perennial/devstack/here';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { startOf } from '@perennial/store/contracts/contract/effective';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { indexArchived } from '@perennial/store/platform/archive-index/write';
import { resultOf } from '@perennial/testkit/bench/statistics';
import { startStack } from '@perennial/testkit/stack/start';
import type { Part } from '../part.ts';
import { peakMb } from '../usage.ts';

const [firstNumber, played] = [100_000, 125];

/** Spread over the year. */
const playTickets = (uri: string, contract: string): Promise<void> =>
  withPast({ uri, contract, until: Date.now() }, async ({ store, scope, contract: terms }) => {
    const cases = casesOf().lastQuarter.filter(
      ({ site, type }) => site.startsWith('acme-') && type !== 'request',
    );
    for (let i = 0; i < played; i += 1) {
      const [of, openedAt] = [
        cases[i % cases.length],
        startOf(terms) + Math.floor((i / played) * 350 * dayMs),
      ];
      const history = { store, scope, registers: demoRegisters(''), now: openedAt + 60 * dayMs };
      if (!of || !(await writeCase(history, { of, openedAt }, firstNumber + i)))
        throw new Error(`ticket ${i} did not end`);
    }
  });

/** Copies their rows and events under new numbers, because playing each would take many minutes. */
const copyTickets = (uri: string, count: number): Promise<void> =>
  withClient(uri, async (client) => {
    const { rows, transact } = contextOf(client);
    const tickets = await rows.archive.find({ number: { $gte: firstNumber } }).toArray();
    const events = await rows.events.find({ no: { $in: tickets.map(({ record }) => record.no) } }).toArray();
    for (let shift = played; shift < count; shift += played) {
      const copy = <Row>(originals: Row[]): Row[] =>
        JSON.parse(
          JSON.stringify(originals).replace(
            /(?<=T-|"number":)100\d{3}\b/g,
            (number) => `${Number(number) + shift}`,
          ),
        );
      const copies = copy(tickets);
      await Promise.all([rows.archive.insertMany(copies), rows.events.insertMany(copy(events))]);
      await transact((session) => indexArchived(rows, session, copies));
    }
  });

export const annualReport: Part<{ tickets: number }> = async ({ tickets }, reps, say) => {
  const stack = await startStack({
    services: ['intake', 'reporting'],
    mail: false,
    serviceEnv: { LOG_LEVEL: 'error', WATCHDOG: 'off' },
    seed: (addresses) =>
      seedDemo({ ...addresses, dir: join(rootOf(), addresses.mail, '..'), stories: false }),
  });
  try {
    const { mongodb, intake, reporting, keys } = stack.ready;
    const contract = await addPastContract(mongodb);
    const year = contract.slice(-4);
    await playTickets(mongodb, contract);
    await copyTickets(mongodb, tickets);
    say(`${tickets} tickets are stored`);
    const headers = { 'authorization': `Bearer ${keys?.lead}`, 'content-type': 'application/json' };
    const measure = async (id: string, service: 'intake' | 'reporting', url: string, body?: string) => {
      const proc = `/proc/${stack.pids()[service]}`;
      const megabytes = (): number => peakMb(stack.pids()[service]);
      // Resets Linux's peak resident size.
      writeFileSync(`${proc}/clear_refs`, '5');
      const [before, times]: [number, number[]] = [megabytes(), []];
      for (let rep = 0; rep < reps; rep += 1) {
        const began = performance.now();
        const response = await fetch(url, { headers, ...(body && { method: 'POST', body }) });
        const text = await response.text();
        times.push((performance.now() - began) / 1_000);
        if (!response.ok) throw new Error(`${id}: ${text}`);
        if (body && JSON.parse(text).whatIf.due < tickets)
          throw new Error(`${id} has missed tickets: ${text}`);
      }
      return [
        resultOf(id, times, 's', { op: '<=', target: 10 }),
        resultOf(`${id}_memory`, [megabytes()], 'MB', { op: '<', target: 400 }),
        resultOf(`${id}_memory_before`, [before], 'MB'),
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
