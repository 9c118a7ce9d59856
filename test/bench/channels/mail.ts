/** From a real Dovecot to tickets. */

import { randomBytes } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { personRow } from '@perennial/domain/customers/register/schema';
import { imapKind } from '@perennial/domain/desk/channel/kinds/email';
import { everyItem } from '@perennial/store/every-item';
import { percentileOf, resultOf } from '@perennial/testkit/bench/statistics';
import { type Dovecot, dovecotPassword, startDovecot } from '@perennial/testkit/channels/dovecot';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import type { Part } from '../part.ts';
import { timed } from '../ticket/load.ts';
import { post } from '../ticket/tickets.ts';
import { peakMb } from '../usage.ts';
import { inWorld, type World } from './world.ts';

const address = 'support@vendor.example';
const backlog = 1_000;
/** Every 200th mail of the backlog has 25 MB. */
const [largeEvery, largeFileBytes] = [200, 18_300_000];
/** So many that none of them counts as a flood. */
const senders = 100;

const until = async (what: string, holds: () => Promise<unknown>, everyMs: number): Promise<void> => {
  for (const deadline = Date.now() + 600_000; !(await holds()); await wait(everyMs))
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${what}`);
};

const aMail = (i: number, files = {}): string =>
  rawMail({
    from: `user${i % senders}@acme.example`,
    subject: `拣货单 ${i} 打印为空`,
    text: '打印出来是空白的，请协助查看。\n'.repeat(20),
    files,
  });

const withMailbox = async <T>(
  { store, scope }: World,
  work: (dovecot: Dovecot, connect: () => Promise<void>) => Promise<T>,
): Promise<T> => {
  const people = Array.from({ length: senders }, (_, i) =>
    personRow.parse({
      id: `user${i}`,
      name: `用户${i}`,
      customer: 'acme',
      roles: ['customer'],
      contacts: { email: `user${i}@acme.example` },
    }),
  );
  await store.registers.put(scope, 'people', people, undefined);
  const dovecot = await startDovecot();
  const connect = async (): Promise<void> => {
    const settings = imapKind.settings.parse({
      address,
      host: '127.0.0.1',
      port: dovecot.port,
      security: 'none',
      importSince: '2020-01-01',
    });
    await store.channels.put(scope, {
      id: 'support',
      kind: 'imap',
      name: 'Support',
      enabled: true,
      settings,
      credentials: { password: dovecotPassword },
    });
    await until('the connection', () => store.channels.cursor({ tenant: scope.tenant, id: 'support' }), 10);
  };
  try {
    return await work(dovecot, connect);
  } finally {
    await dovecot.close();
  }
};

/** Numbers are drawn in order, and nothing else opens tickets here. */
const ticketOpened = ({ store, scope }: World, nth: number, everyMs: number): Promise<void> =>
  until(`ticket ${nth}`, () => store.tickets.get(scope, `T-${1_000 + nth}`), everyMs);

export const mailLatency: Part<World> = (world, reps, say) =>
  withMailbox(world, async (dovecot, connect) => {
    await connect();
    const samples: number[][] = [];
    for (let rep = 0; rep < reps; rep += 1) {
      const run: number[] = [];
      for (let i = rep * 20 + 1; run.length < 20; i += 1) {
        // Out of step with the pollers, and long enough for the connection to be idle again.
        await wait(200 + ((i * 137) % 500));
        const began = performance.now();
        dovecot.deliver(address, aMail(i));
        await ticketOpened(world, i, 10);
        run.push((performance.now() - began) / 1_000);
      }
      samples.push(run);
      say(`mailbox to ticket: ${rep + 1} of ${reps}`);
    }
    return [percentileOf('mail_to_ticket_p95', samples, 95, 's', { op: '<=', target: 3 })];
  });

const drain = (world: World) =>
  withMailbox(world, async (dovecot, connect) => {
    for (let i = 0; i < backlog; i += 1)
      dovecot.deliver(
        address,
        aMail(i, i % largeEvery === largeEvery / 2 ? { 'dump.bin': randomBytes(largeFileBytes) } : {}),
      );
    await connect();
    const began = performance.now();
    await ticketOpened(world, backlog, 100);
    const rate = backlog / ((performance.now() - began) / 1_000);
    const { store, scope, stack } = world;
    const messages = await everyItem((page) => store.inbound.list(scope, page));
    if (messages.length !== backlog) throw new Error(`${backlog} mails became ${messages.length} messages`);
    return {
      rate,
      listener: peakMb(stack.pids().notification),
      intake: peakMb(stack.pids().intake),
    };
  });

const postAll = async (world: World) => ({
  posts: backlog / (await timed(backlog, 16, (i) => post(world, `load ${i}`))),
  intakeOfPosts: peakMb(world.stack.pids().intake),
});

/** Both sides start on a new stack, where the workflows and notifications of their tickets run alongside. */
export const mailBacklog: Part<undefined> = async (_, reps, say) => {
  const runs: (Awaited<ReturnType<typeof drain>> & Awaited<ReturnType<typeof postAll>>)[] = [];
  for (let rep = 1; rep <= reps; rep += 1) {
    const posts = await inWorld(postAll);
    const mail = await inWorld(drain);
    runs.push({ ...mail, ...posts });
    say(
      `backlog ${rep}/${reps}: mail ${mail.rate.toFixed(0)}/s, POST ${posts.posts.toFixed(0)}/s, ${mail.listener.toFixed(0)} MB`,
    );
  }
  const of = (figure: (run: (typeof runs)[number]) => number): number[] => runs.map(figure);
  return [
    resultOf(
      'mail_backlog_ratio',
      of(({ rate, posts }) => rate / posts),
      'x',
      { op: '>=', target: 0.5 },
    ),
    resultOf(
      'mail_backlog_rate',
      of(({ rate }) => rate),
      '/s',
    ),
    resultOf(
      'mail_listener_memory',
      of(({ listener }) => listener),
      'MB',
      { op: '<', target: 300 },
    ),
    resultOf(
      'mail_intake_memory',
      of(({ intake }) => intake),
      'MB',
      { op: '<', target: 300 },
    ),
    resultOf(
      'post_intake_memory',
      of(({ intakeOfPosts }) => intakeOfPosts),
      'MB',
    ),
  ];
};
