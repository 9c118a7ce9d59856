/** Prices, the allocation of payments, and terms that nobody entered, against an independent model. */

import { aClock, aContract, allServices } from '@perennial/domain/contracts/contract/testing/files';
import { systemActor } from '@perennial/domain/scope/rules';
import { reverse } from '@perennial/features/billing/statement/actions/enter';
import { postLedger } from '@perennial/features/billing/statement/actions/post';
import { receivePayment } from '@perennial/features/billing/statement/actions/receive';
import { receivablesOf } from '@perennial/features/billing/statement/queries/balances';
import { openStore } from '@perennial/features/open-store';
import { recordHeld } from '@perennial/features/quality/training/actions/record-held';
import { sized } from '@perennial/testkit/env';
import { sample } from '@perennial/testkit/sample';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { shift, sum } from './testing/model.ts';
import { balancesOn } from './testing/money-model.ts';
import { handleTicket, registers } from './testing/play.ts';

let now = 0;
let store: ReturnType<typeof openStore>;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), now: () => now });
  await store.ensureIndexes();
});
afterAll(() => store.close());

const scenarioOf = (index) => {
  const numbers = sample(fc.nat(), 500, (fc.readConfigureGlobal().seed ?? 0) + index);
  const below = (bound) => numbers.pop() % bound;
  const pick = (values) => values[below(values.length)];
  const day = ['08-31', '01-30', '02-15', '03-31', '01-01'][index % 5];
  const contracts = [2023, 2024].map((year, i) => ({
    id: `c-${year}`,
    from: `${year}-${day}`,
    to: shift(`${year + 1}-${day}`, -1),
    fee: 12_000 * (1 + below(4)),
    months: pick([1, 3, 12]),
    isEntered: (index + i) % 3 > 0,
    rate: 500 + below(500),
    credit: 100 + below(100),
  }));
  const payment = () => {
    // Every other customer pays ahead.
    const amount = 1_000 + below(index % 2 === 0 ? 8_000 : 30_000);
    return {
      kind: 'payment',
      amount,
      isReversed: below(5) === 0,
      allocation: below(3) === 0 ? [{ contract: pick(contracts).id, amount: 1 + below(amount) }] : [],
    };
  };
  const events = Array.from({ length: 24 }, (_, i) => ({
    on: shift(contracts[0].from, 30 * i + below(25)),
    ...pick([
      payment(),
      payment(),
      { kind: 'training' },
      { kind: 'training', price: pick([0, 1_500, 3_000]) },
      { kind: 'late' },
    ]),
  }));
  return { contracts, events };
};

const contractOf = ({ id, from, to, fee, months, isEntered, rate, credit }) => {
  const level = { clocks: [aClock({ target: '30m' })] };
  const { services, ...contract } = aContract({
    id,
    from,
    to,
    timeZone: 'Asia/Shanghai',
    annualFee: { currency: 'CNY', amount: fee },
    instalments: { 1: 'month', 3: 'quarter', 12: 'year' }[months],
    levels: { P1: level, P2: level, P3: level },
    credits: { clauses: [{ id: 'late', on: {}, amount: { fixed: credit } }] },
    services: allServices({
      training: {
        included: true,
        entitlement: { unit: 'days', amount: 1, per: 'year' },
        atZero: 'bill',
        rate,
      },
    }),
  });
  return { ...contract, ...(isEntered ? { services } : { unentered: ['services', 'sla', 'obligations'] }) };
};

/** Mistaken payments are reversed last, so that everything after them is allocated again. */
const play = async (scope, { contracts, events }) => {
  const deps = { store, now: () => now };
  now = Date.parse('2022-12-01');
  for (const name of ['customers', 'sites']) await store.registers.put(scope, name, registers[name], 'test');
  for (const one of contracts) await store.contracts.put(scope, contractOf(one), { reason: 'agreed' });
  const mistakes = [];
  for (const [i, { on, kind, price, amount, allocation, isReversed }] of events.entries()) {
    now = Date.parse(`${on}T10:00+08:00`);
    if (kind === 'training')
      await recordHeld(deps, scope, { customer: 'acme', title: 'Basics', heldOn: on, names: ['Li'], price });
    if (kind === 'late')
      await handleTicket(
        store,
        scope,
        { kind: 'incident', at: now, site: 'acme-shanghai', answeredMinutes: 90 },
        1_001 + i,
      );
    if (kind !== 'payment') continue;
    const { sources } = await postLedger(store, scope, 'acme', now);
    const paid = await receivePayment(deps, scope, sources, {
      amount,
      paidOn: on,
      allocation,
      request: `${i}`,
      separate: true,
    });
    if (isReversed) mistakes.push(paid);
  }
  now = Date.parse('2026-01-01');
  for (const { no, contract } of mistakes)
    await reverse(deps, scope, store.payments, await store.contracts.get(scope, contract), { no });
};

test.each(Array.from({ length: sized(5, 40) }, (_, i) => i))(
  'the account of customer %i agrees with the model',
  async (index) => {
    const scope = { tenant: `vendor-${index}`, actor: systemActor, requestId: 'model' };
    const scenario = scenarioOf(index);
    await play(scope, scenario);
    const last = balancesOn(scenario, '2025-12-31');
    expect((await receivablesOf(store, scope, now)).totals).toMatchObject([
      {
        unpaid: sum(last.map((owed) => Math.max(0, owed))),
        prepaid: sum(last.map((owed) => Math.max(0, -owed))),
      },
    ]);
    for (let month = 1; month <= 36; month += 1) {
      const end = new Date(Date.UTC(2023, month, 0)).toISOString().slice(0, 10);
      const read = await Promise.all(
        scenario.contracts.map(({ id }) =>
          store.accounts.read(scope, { contract: id, period: end.slice(0, 7) }),
        ),
      );
      expect(
        read.map(({ statement }) => statement.closing),
        end,
      ).toEqual(balancesOn(scenario, end));
    }
  },
);
