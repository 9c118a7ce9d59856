/** Whether the inbox, a list, a search and a mailed ticket slow down between 1,000 tickets and 100,000. */
import { setTimeout as wait } from 'node:timers/promises';
import { rootOf } from '@perennial/devstack/here';
import { personRow } from '@perennial/domain/customers/register/schema';
import { vendorOf } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { median, resultOf } from '@perennial/testkit/bench/statistics';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { seedTickets } from '../console/seed.ts';
import type { Part } from '../part.ts';
import { call, type Desk, startDesk } from './desk.ts';
import type { World } from './world.ts';

const requestsEach = 20;
const subjects = [
  '拣货单打印为空',
  '盘点差异',
  '批号标签缺少效期',
  '工单领料失败',
  '检验报告无法导出',
  '供应商对账不平',
];

let mails = 0;

/** Each comes from another colleague, so that none counts as a flood. */
const mail = async ({ intake, key }: Desk): Promise<void> => {
  mails += 1;
  const response = await fetch(`${intake}/v1/inbound/email`, {
    method: 'POST',
    headers: { 'Authorization': `Bearer ${key}`, 'Content-Type': 'message/rfc822' },
    body: rawMail({
      from: `user${mails}@acme.example`,
      subject: `退货单 ${mails} 无法审核`,
      text: '请协助查看。',
    }),
  });
  const text = await response.text();
  if (!text.includes('"opened"')) throw new Error(`the mail opened no ticket: ${text}`);
};

const requests: Record<string, (desk: Desk, i: number) => Promise<unknown>> = {
  inbox: (desk) => call(desk, '/inbox?view=team'),
  list: (desk) => call(desk, '/tickets?limit=50'),
  search: (desk, i) => call(desk, `/search?q=${encodeURIComponent(subjects[i % subjects.length] ?? '')}`),
  mailed_ticket: mail,
};

/** The median of each repetition. A first one, which compiles the code, is left out. */
const measure = async (desk: Desk, reps: number): Promise<Record<string, number[]>> => {
  const medians: Record<string, number[]> = {};
  for (const [name, request] of Object.entries(requests)) {
    const runs: number[][] = Array.from({ length: reps + 1 }, () => []);
    for (const took of runs)
      for (let i = 0; i < requestsEach; i += 1) {
        const began = performance.now();
        await request(desk, i);
        took.push(performance.now() - began);
        await wait(name === 'mailed_ticket' ? 100 : 0);
      }
    medians[name] = runs.slice(1).map(median);
  }
  return medians;
};

export const growth: Part<World> = async (_, reps, say) => {
  // The seeded tickets have no workflows.
  const desk = await startDesk(rootOf(), { WATCHDOG: 'off' });
  const store = openStore({ uri: desk.mongodb });
  /** One ticket in a hundred is open. */
  const addAndMeasure = async (count: number): Promise<Record<string, number[]>> => {
    await seedTickets(store, count, {
      maxOpen: count / 100,
      edit: (record) => ({
        ...record,
        title: `${subjects[record.number % subjects.length]} ${record.number}`,
      }),
    });
    while (await desk.db.collection('events').findOne({ unindexed: { $gt: 0 } })) await wait(500);
    while ((await store.seals.waiting()).length > 0) await wait(500);
    const medians = await measure(desk, reps);
    say(`after ${count} more tickets: ${JSON.stringify(medians)}`);
    return medians;
  };
  try {
    const scope = vendorOf({ tenant: 'demo-vendor', requestId: 'bench' });
    const people = Array.from({ length: 2 * (reps + 1) * requestsEach }, (_, i) =>
      personRow.parse({
        id: `user${i + 1}`,
        name: `用户${i + 1}`,
        customer: 'acme',
        roles: ['customer'],
        contacts: { email: `user${i + 1}@acme.example` },
      }),
    );
    await store.registers.put(scope, 'people', people, undefined);
    const small = await addAndMeasure(1_000);
    const large = await addAndMeasure(99_000);
    return Object.entries(large).flatMap(([name, values]) => [
      resultOf(`${name}_ms`, values, 'ms'),
      resultOf(
        `${name}_growth`,
        values.map((ms) => ms / median(small[name] ?? [])),
        'x',
      ),
    ]);
  } finally {
    await store.close();
    await desk.stop();
  }
};
