/** Against a local WeCom, so the figures leave out the network and WeCom itself. */
import { setTimeout as wait } from 'node:timers/promises';
import { personRow, rotaRow } from '@perennial/domain/customers/register/schema';
import { percentileOf } from '@perennial/testkit/bench/statistics';
import { type Callback, clickOf } from '@perennial/testkit/channels/fake-wecom/callbacks';
import { type FakeWecom, fakeWecom } from '@perennial/testkit/channels/fake-wecom/server';
import type { Part } from '../part.ts';
import { timed } from '../ticket/load.ts';
import type { World } from './world.ts';

const withWecom = async <T>({ store, scope }: World, work: (wecom: FakeWecom) => Promise<T>): Promise<T> => {
  const wecom = await fakeWecom();
  try {
    for (const channel of [wecom.channels.app, wecom.channels.kf]) await store.channels.put(scope, channel);
    return await work(wecom);
  } finally {
    await wecom.close();
  }
};

/** A new person each time, because one gets at most ten pages a minute. */
const putOnCall = async ({ store, scope }: World, wecom: FakeWecom, id: string): Promise<void> => {
  wecom.members.add(id);
  await store.registers.put(
    scope,
    'people',
    [personRow.parse({ id, name: id, contacts: { wecom: id } })],
    undefined,
  );
  const grant = { person: id, from: Date.now(), expiresAt: Date.now() + 86_400_000, reason: 'benchmark' };
  await store.identity.grants.grant(scope, { ...grant, role: 'agent' });
  const rota = rotaRow.parse({ id: 'duty', name: 'Duty', people: [id], startsOn: '2020-01-01' });
  // An edit would leave the demo's running shift in place.
  await store.registers.remove(scope, 'rotas', rota.id, 'benchmark');
  await store.registers.put(scope, 'rotas', [rota], 'benchmark');
};

const send = async (url: string, init: RequestInit): Promise<string> => {
  const response = await fetch(url, { method: 'POST', ...init });
  const text = await response.text();
  if (!response.ok) throw new Error(`${url} answered ${response.status}: ${text}`);
  return text;
};

const open = async ({ intake, key }: World, urgency: 'critical' | 'low'): Promise<string> => {
  const ticket = {
    title: 'Cannot post',
    description: 'Since 02:50',
    site: 'acme-shanghai',
    module: 'inventory',
  };
  const body = JSON.stringify({ ...ticket, impact: 'site', urgency, requester: { name: 'Night shift' } });
  const headers = { 'Authorization': `Bearer ${key}`, 'Content-Type': 'application/json' };
  return (JSON.parse(await send(`${intake}/v1/tickets`, { headers, body })) as { no: string }).no;
};

/** 300 callbacks, 8 at a time. One in ten is a click that acknowledges a ticket; the others announce messages, which are fetched meanwhile. */
export const wecomCallbacks: Part<World> = (world, reps, say) =>
  withWecom(world, async (wecom) => {
    await putOnCall(world, wecom, 'agent');
    const samples: number[][] = [];
    for (let rep = 1; rep <= reps; rep += 1) {
      const tickets = await Promise.all(Array.from({ length: 30 }, () => open(world, 'low')));
      // As when a card is read: the ticket's workflow has started.
      await wait(3_000);
      const run: number[] = [];
      await timed(300, 8, async (i) => {
        const { query, body }: Callback =
          i % 10 === 0
            ? clickOf('agent', `ticket:${tickets.pop()}`, Date.now())
            : wecom.kf.write(`wm-${rep}-${i}`, { text: '拣货单打印为空' });
        const began = performance.now();
        await send(`${world.intake}/hooks/wecom/${world.scope.tenant}/app${query}`, { body });
        run.push((performance.now() - began) / 1_000);
      });
      samples.push(run);
      say(`WeCom callbacks: ${rep} of ${reps}`);
    }
    return [percentileOf('wecom_callback_p99', samples, 99, 's', { op: '<=', target: 1 })];
  });

/** From the request that opens a P1 until WeCom has its card: the slowest of ten. */
export const firstPage: Part<World> = (world, reps, say) =>
  withWecom(world, async (wecom) => {
    const samples: number[][] = [];
    for (let rep = 1; rep <= reps; rep += 1) {
      const run: number[] = [];
      for (let i = 0; i < 10; i += 1) {
        const person = `on-call-${rep}-${i}`;
        await putOnCall(world, wecom, person);
        // Out of step with the relay's polls.
        await wait(200 + ((i * 137) % 500));
        const began = Date.now();
        const no = await open(world, 'critical');
        const card = () => wecom.messages.find(({ to }) => to === person);
        while (!card() && Date.now() < began + 60_000) await wait(10);
        run.push(((card()?.at ?? Date.now()) - began) / 1_000);
        await world.store.pagings.end(world.scope, { kind: 'ticket', id: no }, 'closed');
      }
      samples.push(run);
      say(`first page: ${rep} of ${reps}`);
    }
    return [percentileOf('first_page_max', samples, 100, 's', { op: '<=', target: 5 })];
  });
