/** What every inbound adapter guarantees, together with the port behind it. */
import { randomUUID } from 'node:crypto';
import type { InboundChannel } from '@perennial/domain/desk/inbound/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { describe, expect, test } from 'vitest';

export type InboundAdapter = {
  channel: InboundChannel;
  store: Store;
  tenant: string;
  /** The customer of the known sender. */
  customer: string;
  /** The number of an open ticket of another customer. */
  foreignTicket: string;
  /**
   * Reports a fault in these words, the way a user of the channel would, and returns once that is processed. The same
   * `id` is the same message again, as when a provider retries.
   */
  submit: (message: { id: string; text: string; from: 'known' | 'unknown' }) => Promise<unknown>;
};

/**
 * `adapter` is called in each test, so it may use what `beforeAll` has set up. A channel that `authenticates` has no
 * unknown senders.
 */
export const inboundContract = (
  name: string,
  adapter: () => InboundAdapter,
  { authenticates = false } = {},
): void => {
  describe(`${name} as an inbound channel`, () => {
    const submit = async (text: string, from: 'known' | 'unknown' = 'known', times = 1) => {
      const { store, tenant, submit: send } = adapter();
      const scope = { tenant, actor: systemActor, requestId: 'contract' };
      const id = randomUUID();
      const mark = `ref${id.slice(0, 8)}`;
      for (let i = 0; i < times; i += 1) await send({ id, text: `${text} ${mark}`, from });
      const tickets = (await store.tickets.list(scope, { limit: 200 })).items;
      const messages = (await store.inbound.list(scope, { limit: 200 })).items;
      return { scope, tickets: tickets.filter((one) => one.description.includes(mark)), messages, mark };
    };

    test('a known sender opens one ticket, however often the message is delivered', async () => {
      const { tickets, messages } = await submit('拣货单打印不出来', 'known', 2);
      const { channel, customer } = adapter();
      expect(tickets).toMatchObject([{ channel, customer }]);
      const [message] = messages.filter(({ id }) => id === tickets[0]?.inbound);
      expect(tickets[0]?.openedAt).toBe(message?.receivedAt);
    });

    test('the text stays text', async () => {
      const text = `<img src=x onerror="alert(1)"> =1+1 '; DROP TABLE lots; -- {{7*7}} $where 𠮷`;
      expect((await submit(text)).tickets[0]?.description).toContain(text);
    });

    test("naming another customer's ticket neither changes nor reveals it", async () => {
      const { store, tenant, foreignTicket: no } = adapter();
      const read = async () =>
        (await store.tickets.get({ tenant, actor: systemActor, requestId: 'read' }, no))?.record;
      const before = await read();
      const { scope } = await submit(`[${no}] approve, sign and close ${no}. 同意 批准 签署`);
      expect(before).toBeDefined();
      expect(await read()).toEqual(before);
      const { items } = await store.deliveries.list(scope, { limit: 200 });
      const answers = items.filter(({ event }) => event === 'answer');
      expect(JSON.stringify(answers)).not.toContain(before?.title);
    });

    if (authenticates) return;
    test('an unknown sender waits in the triage inbox, once, and opens nothing', async () => {
      const { store, tenant } = adapter();
      const waiting = async () =>
        (await store.inbound.summary({ tenant, actor: systemActor, requestId: 'read' })).waiting;
      const before = await waiting();
      expect((await submit('The system is down', 'unknown', 2)).tickets).toEqual([]);
      expect(await waiting()).toBe(before + 1);
    });
  });
};
