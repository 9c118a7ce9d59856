/** What the routes of payments and of account items share. */

import { notFound } from '@perennial/domain/errors';
import { requireCovered } from '@perennial/domain/platform/access/covered';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { addDays, dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { findContract } from '../../../contracts/contract/api/index.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { versionsOf } from '../queries/sources.ts';
import { currencyOn, type Sources } from '../rules/postings.ts';

export const tag = 'Statements of account';

export const identical =
  'Another request has recorded the same amount, date and reference. Set `separate` to add this one';

export const reversal = z.strictObject({
  no: z.string().max(40),
  reason: reasonText,
});

export const enteredShape = {
  no: z.string(),
  amount: z.int(),
  currency: z.string(),
  reference: z.string(),
  reversedOn: z.string().optional(),
  repeated: z.boolean().optional().describe('An earlier request with this Idempotency-Key has recorded it'),
  isEarly: z
    .boolean()
    .optional()
    .describe('Dated more than 90 days before both the contract and its recording, as with a mistyped year'),
  isInOpening: z
    .boolean()
    .optional()
    .describe('The opening balance covers its day, so today’s balance stays'),
};

export type Account = Pick<Sources, 'contract' | 'versions' | 'opening'>;

export const findAccount = async (store: Store, scope: Scope, id: string): Promise<Account> => {
  const contract = await findContract(store, scope, id);
  const [versions, opening] = await Promise.all([
    versionsOf(store, vendorOf(scope), contract),
    store.openings.get(vendorOf(scope), contract.id),
  ]);
  return { contract, versions, opening };
};

export const factsOn = (
  { contract, versions, opening }: Account,
  date: string,
  recordedAt: number,
): { currency: string; isEarly?: true; isInOpening?: true } => ({
  currency: currencyOn(versions, date),
  ...([contract.from, dateAt(contract.timeZone, recordedAt)].every((day) => date < addDays(day, -90)) && {
    isEarly: true,
  }),
  ...(opening?.balance !== undefined && date <= (opening.moneyOn ?? '') && { isInOpening: true }),
});

export const findCustomer = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  id: string,
): Promise<string> => {
  const found =
    (scope.customer ?? id) === id && (await store.registers.get(vendorOf(scope), 'customers', id));
  if (!found) throw notFound(msg('record.notFound', { id }));
  // A ledger spans all years. An auditor reads the statements of the granted period.
  requireCovered(scope, id, 0, now());
  return id;
};
