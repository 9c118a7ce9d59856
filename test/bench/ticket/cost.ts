/** What a ticket costs a whole installation: CPU time, latency, rate and memory. Another release takes turns with this one. */
import { setTimeout as wait } from 'node:timers/promises';
import { rootOf } from '@perennial/devstack/here';
import { median, type Result, resultOf, type Target } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { cpuDuring, proportionalMb } from '../usage.ts';
import { call, type Desk, open, reply, startDesk } from './desk.ts';
import { timed } from './load.ts';
import type { World } from './world.ts';

const tickets = 60;
/** Apart, as at a real desk, so that they share no transaction. */
const gapMs = 125;
/** Long enough for the relay, the mail and the sealer. */
const settleMs = 2_000;
const burst = 200;
const tenants = 100;
/** A P1's first deadline in the demo's contract. */
const acknowledgeMs = 15 * 60_000;

type Figures = Record<string, number>;

const atMost = (target: number): Target => ({ op: '<=', target });
const targets: Record<string, Target> = {
  opening_cpu_ms: atMost(0.65),
  reply_cpu_ms: atMost(0.65),
  opening_ms: atMost(0.6),
  reply_ms: atMost(0.6),
  read_ms: atMost(0.6),
  opening_mail_ms: atMost(1),
  reply_mail_ms: atMost(1),
  p1_mail_ms: atMost(1),
  page_ms: atMost(1),
  breach_ms: atMost(1),
  tickets_per_s: { op: '>=', target: 1.6 },
  rest_mb: atMost(1.05),
  tenants_mb: atMost(1.05),
};

const sum = (values: number[]): number => values.reduce((total, one) => total + one, 0);

/** Sends `count` requests at a steady pace, and returns when each began and how long it took. */
const paced = async (count: number, pauseMs: number, request: (index: number) => Promise<unknown>) => {
  const sent: { at: number; tookMs: number }[] = [];
  for (let i = 0; i < count; i += 1) {
    const [at, began, pause] = [Date.now(), performance.now(), wait(pauseMs)];
    await request(i);
    sent.push({ at, tookMs: performance.now() - began });
    await pause;
  }
  return sent;
};

const toRequester = (seq: number): object => ({ seq, audience: 'requester' });

/** When the mail server accepted a mail of each of these tickets. `which` selects one for each. */
const mailedAt = async ({ db }: Desk, numbers: string[], which: object): Promise<number[]> => {
  const filter = { tenant: 'demo-vendor', ticket: { $in: numbers }, state: 'sent', ...which };
  for (const deadline = Date.now() + 120_000; Date.now() < deadline; await wait(250)) {
    if ((await db.collection('deliveries').countDocuments(filter)) < numbers.length) continue;
    const sent = await db.collection('deliveries').find(filter).toArray();
    return numbers.map((no) => sent.find(({ ticket }) => ticket === no)?.sentAt);
  }
  throw new Error('the mails were not sent within two minutes');
};

const steadyRound = async (desk: Desk): Promise<Figures> => {
  const figures: Figures = {};
  const numbers: string[] = [];
  const steps = {
    opening: async (i: number) => numbers.push(await open(desk, `Ticket ${i}`)),
    reply: (i: number) => reply(desk, numbers[i] ?? '', `Reply ${i}`),
  };
  const mailDelay = async (sent: { at: number }[], of: string[], which: object): Promise<number> =>
    median((await mailedAt(desk, of, which)).map((at, i) => at - (sent[i]?.at ?? Number.NaN)));
  for (const [seq, [name, request]] of Object.entries(steps).entries()) {
    let sent: Awaited<ReturnType<typeof paced>> = [];
    const used = await cpuDuring(desk.pids, async () => {
      sent = await paced(tickets, gapMs, request);
      await wait(settleMs);
    });
    figures[`${name}_cpu_ms`] = sum(Object.values(used)) / tickets;
    figures[`${name}_ms`] = median(sent.map(({ tookMs }) => tookMs));
    figures[`${name}_mail_ms`] = await mailDelay(sent, numbers, toRequester(seq + 1));
  }
  const reads = await paced(tickets, 20, (i) => call(desk, `/tickets/${numbers[i]}`));
  const urgent: string[] = [];
  const outage = { impact: 'site', urgency: 'critical' };
  const sent = await paced(9, 250, async (i) => urgent.push(await open(desk, `Outage ${i}`, outage)));
  const late: string[] = [];
  const breaches: { at: number }[] = [];
  await paced(5, 500, async (i) => {
    const at = Date.now() + 3_000;
    breaches.push({ at });
    late.push(
      await open(desk, `Late ${i}`, { ...outage, reportedAt: new Date(at - acknowledgeMs).toISOString() }),
    );
  });
  return {
    ...figures,
    read_ms: median(reads.map(({ tookMs }) => tookMs)),
    p1_mail_ms: await mailDelay(sent, urgent, toRequester(1)),
    page_ms: await mailDelay(sent, urgent, { event: 'page' }),
    breach_ms: await mailDelay(breaches, late, { event: 'clock-breached' }),
  };
};

/** Until every receipt has been sent and every workflow started. */
const burstRound = async (desk: Desk): Promise<Figures> => {
  const [numbers, began]: [string[], number] = [[], Date.now()];
  await timed(burst, 16, async (i) => numbers.push(await open(desk, `Burst ${i}`)));
  await mailedAt(desk, numbers, toRequester(1));
  // Until format 10, the starts had a collection of their own.
  const waiting = async (): Promise<number> =>
    (await desk.db.collection('starts').countDocuments()) +
    (await desk.db.collection('jobs').countDocuments({ kind: 'start' }));
  while ((await waiting()) > 0) await wait(100);
  const figures = { tickets_per_s: (burst * 1_000) / (Date.now() - began) };
  await wait(settleMs);
  return figures;
};

const memoryOf = ({ pids }: Desk): number => sum([...new Set(Object.values(pids))].map(proportionalMb));

const withTenants = async (desk: Desk): Promise<Figures> => {
  for (const key of await desk.addTenants(tenants)) {
    const own = { ...desk, key };
    await reply(own, await open(own, 'Ticket'), 'Reply');
  }
  await wait(5 * settleMs);
  return { tenants_mb: memoryOf(desk) };
};

export const cost =
  (checkout: string | undefined): Part<World> =>
  async (_, reps, say) => {
    const desks: Desk[] = [];
    /** Measures each desk in turn; in every other repetition the other one goes first. */
    const compare = async (count: number, round: (desk: Desk) => Promise<Figures>): Promise<Result[]> => {
      const rounds: Figures[][] = desks.map(() => []);
      for (let rep = 0; rep < count; rep += 1)
        for (const desk of rep % 2 === 0 ? desks : desks.toReversed())
          rounds[desks.indexOf(desk)]?.push(await round(desk));
      say(JSON.stringify(rounds));
      const [ours = [], theirs] = rounds;
      return Object.keys(ours[0] ?? {}).flatMap((id) => {
        const values = ours.map((figures) => figures[id] ?? Number.NaN);
        const ratios = theirs?.map((figures, i) => (values[i] ?? Number.NaN) / (figures[id] ?? Number.NaN));
        const ratio = ratios ? [resultOf(`${id}_ratio`, ratios, 'x', targets[id])] : [];
        return [resultOf(id, values, ''), ...ratio];
      });
    };
    try {
      for (const folder of checkout ? [rootOf(), checkout] : [rootOf()]) desks.push(await startDesk(folder));
      await wait(10 * settleMs);
      const atRest = await compare(1, async (desk) => ({ rest_mb: memoryOf(desk) }));
      // Until V8 has optimised the code, it takes twice the CPU time.
      for (const desk of desks)
        await timed(burst, 4, async (i) => {
          const no = await open(desk, `Warm-up ${i}`);
          await reply(desk, no, 'Warm-up');
          await call(desk, `/tickets/${no}`);
        });
      await wait(2 * settleMs);
      const steady = await compare(reps, steadyRound);
      return [...steady, ...(await compare(reps, burstRound)), ...atRest, ...(await compare(1, withTenants))];
    } finally {
      for (const desk of desks) await desk.stop();
    }
  };
