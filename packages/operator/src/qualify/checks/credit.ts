/** One service credit, from a real breach to the statement. The expected amounts are constants of the protocol. */

import { randomUUID } from 'node:crypto';
import { contractRow } from '@perennial/domain/contracts/contract/schema';
import { customerRow, siteRow } from '@perennial/domain/customers/register/schema';
import { addDays, addMonths } from '@perennial/domain/time/dates';
import { chinaTime } from '@perennial/service-kit/to-response';
import { operatorScope } from '../../vendor/with-store.ts';
import { type Check, type Context, readUntil } from '../context.ts';
import { addKey, openTicket, reason, responseMs, serviceTerms } from '../scratch.ts';

/** Of a customer, site and contract, which no ticket of another check can earn a credit under. */
const id = 'credit-example';

/** A whole year from today, so that neither the fee nor the cap is prorated. */
const addContract = async ({ store: { registers, contracts }, tenant }: Context): Promise<void> => {
  const scope = operatorScope(tenant);
  await registers.put(scope, 'customers', [customerRow.parse({ id, name: id })], reason);
  await registers.put(
    scope,
    'sites',
    [siteRow.parse({ id, name: id, customer: id, modules: ['quality'] })],
    reason,
  );
  const from = chinaTime(Date.now()).slice(0, 10);
  const amount = { percentOfPeriodFee: 2.5, period: 'month' };
  const contract = contractRow.parse({
    ...serviceTerms,
    id,
    customer: id,
    from,
    to: addDays(addMonths(from, 12), -1),
    annualFee: { amount: 12_500_000, currency: 'CNY' },
    credits: {
      clauses: [{ id: 'late-response', on: { clocks: ['response'] }, amount }],
      caps: { month: 25_000 },
    },
  });
  await contracts.put(scope, contract, { reason });
};

const money = (minor: number, currency: string): string => `${currency} ${(minor / 100).toFixed(2)}`;

export const checkCredit: Check<'credit'> = async (context, observe) => {
  await addContract(context);
  const { api } = await addKey(context, 'lead');
  const { no } = await openTicket(api, id);
  const { items } = await readUntil(
    { waitMs: responseMs + context.waitMs },
    () => api.get('/v1/credits', { query: { contract: id } }),
    (page) => page.items.length > 0,
  );
  observe('count', items.length, no);
  const [proposed] = items;
  if (!proposed) return;
  const credit = await api.post('/v1/credits/{id}/agree', {
    params: { id: proposed.id },
    body: { reason },
    idempotencyKey: randomUUID(),
  });
  const fee = credit.evidence.find((one) => one.kind === 'fee');
  observe('fee', fee ? money(fee.annual, fee.currency) : false);
  observe('uncapped', money(credit.uncapped, credit.currency));
  observe('amount', money(credit.amount, credit.currency));
  const { totals, closing, currency, period } = await api.get('/v1/contracts/{id}/statement', {
    params: { id },
  });
  observe('statement', money(totals.credit ?? 0, currency), `${period.from} – ${period.to}`);
  observe('balance', money(closing, currency));
};
