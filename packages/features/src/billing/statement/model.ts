/** A statement of account (对账单). Amounts are in minor units, and positive where the customer owes them. */

import { entryKinds } from '@perennial/domain/billing/ledger/rules';
import { postingSchema } from '@perennial/domain/billing/ledger/schema';
import { periodName } from '@perennial/domain/contracts/attainment/schema';
import { isCurrency } from '@perennial/domain/contracts/contract/currency';
import { creditStates } from '@perennial/domain/contracts/credit/rules';
import { serviceUnits } from '@perennial/domain/contracts/entitlement/rules';
import { registerId } from '@perennial/domain/customers/register/id';
import { rule } from '@perennial/domain/input/rule';
import { z } from 'zod';
import { byAge } from './rules/ageing.ts';

export const statementSubject = 'statement';

export const lineKinds = [...entryKinds, 'adjustment'] as const;

const currency = z.string().refine(isCurrency, rule('contract.currency'));

export const statementLine = postingSchema.omit({ contract: true, currency: true }).extend({
  kind: z.enum(lineKinds),
  adjusts: postingSchema.pick({ kind: true, date: true }).optional().describe('What an adjustment is for'),
  state: z
    .enum([...creditStates, 'nextFee'])
    .optional()
    .describe('Of a credit'),
  reference: z.string().optional().describe('Of a payment, one-off charge or discount'),
  reversedOn: z.string().optional(),
  isPrice: z.boolean().optional().describe('The charge is the vendor’s price for a piece of work'),
  use: z
    .object({
      unit: z.enum(serviceUnits),
      included: z.number().describe('In the allowance’s period'),
      used: z.number().describe('By this work'),
      billed: z.number(),
      rate: z.int(),
    })
    .optional()
    .describe('Of overage, in hours, days or items'),
});
export type StatementLine = z.infer<typeof statementLine>;

export const statementSchema = z.object({
  contract: z.string(),
  customer: z.string(),
  customerName: z.string(),
  vendorName: z.string().optional(),
  currency: z.string(),
  timeZone: z.string(),
  period: z.object({ name: z.string(), from: z.string(), to: z.string() }),
  through: z.string().describe('The last day that it covers: today, in a running period'),
  isAdvance: z
    .boolean()
    .optional()
    .describe('The period has not begun, so this is a bill that goes up to its first instalment'),
  opening: z.int(),
  lines: z.array(statementLine),
  totals: z.partialRecord(z.enum(lineKinds), z.int()),
  closing: z.int(),
  invoiced: z
    .int()
    .optional()
    .describe('The invoices that the vendor has noted for the contract, up to `through`'),
  otherCurrencies: z.array(z.object({ currency: z.string(), closing: z.int() })).optional(),
  isOpeningUnknown: z.boolean().optional().describe('Payments without dates are not deducted from `opening`'),
  hasOtherBalances: z.boolean().optional().describe('The customer’s other contracts are not settled'),
  otherCredit: z.int().optional().describe('How much of `closing` their credit covers'),
  unknownBefore: z
    .string()
    .optional()
    .describe('Payments up to this day are known only as a sum, which the balances do not include'),
});
export type Statement = z.infer<typeof statementSchema>;

/** A contract and a period, by default its current year; or the number of a submitted statement. */
export const statementKey = z.object({
  contract: registerId.optional(),
  period: periodName.optional(),
  currency: currency.optional().describe('Default: the contract’s on the first day of the period'),
  no: z.string().max(40).optional(),
});
export type StatementKey = z.infer<typeof statementKey>;

const separate = z.boolean().optional().describe('Record it even if an identical one exists');

export const paymentBody = z.strictObject({
  amount: z
    .int()
    .min(-1e13)
    .max(1e13)
    .refine((amount) => amount !== 0, rule('statement.zero'))
    .describe('Minor units. A refund is negative'),
  paidOn: z.iso.date(),
  reference: z.string().trim().min(1).max(100).describe('Such as the bank’s transaction number'),
  currency: currency.optional().describe('Default: the contract’s on that day'),
  separate,
});

const shareSchema = z.strictObject({ contract: registerId, amount: paymentBody.shape.amount });
export type Share = z.infer<typeof shareSchema>;

export const allocation = z.array(shareSchema).max(100).describe('The rest settles the oldest debts');

export const customerPaymentBody = paymentBody.extend({
  reference: paymentBody.shape.reference.optional(),
  currency: currency.optional().describe('Required if the customer’s contracts differ in it'),
  contract: registerId.optional().describe('Settled first, before the oldest debts'),
  allocation: allocation.optional(),
});

export const priceBody = z.strictObject({
  price: z
    .int()
    .min(0)
    .max(1e13)
    .describe('Minor units; 0 means no extra charge. The contract’s tax is added'),
  currency: currency.optional().describe('Must be the contract’s'),
});

const line = z
  .string()
  .trim()
  .min(1)
  .max(100)
  .transform((text) => text.replace(/\s+/g, ' '));
const code = (pattern: RegExp, message: ReturnType<typeof rule>) =>
  z
    .string()
    .normalize('NFKC')
    .trim()
    .toUpperCase()
    .refine((text) => pattern.test(text), message);

export const payeeBody = z.strictObject({
  accountName: line,
  bank: line,
  account: code(/^(?=.*\d)[A-Z\d -]{5,50}$/, rule('statement.account')),
  taxNumber: code(/^[A-Z\d ./-]{5,30}$/, rule('statement.taxNumber')).optional(),
});
/** `changedOn`: when it last replaced another bank account. */
export type Payee = z.infer<typeof payeeBody> & { changedOn?: string | undefined };

export const itemBody = z.strictObject({
  kind: z.enum(['charge', 'discount', 'invoice']).describe('An invoice is only noted, and moves no balance'),
  amount: z
    .int()
    .positive()
    .max(1e13)
    .describe('Minor units. The contract’s tax is added to a charge or discount'),
  currency: currency.optional().describe('Must be the contract’s on that day'),
  date: z.iso.date(),
  dueOn: z.iso.date().optional().describe('Of a charge. Default: by the contract’s `paymentDays`'),
  reference: z.string().trim().min(1).max(100).describe('What it is for, or the invoice’s number'),
  separate,
});

const ageing = z.object(byAge(() => z.int())).describe('By days overdue. `inCredit` is negative');

const balanceSchema = z.object({
  currency: z.string(),
  balance: z.int(),
  unconfirmed: z.int().describe('Debts of ended contracts, which count once the vendor has confirmed them'),
  ageing,
  overdue: z.int(),
  notYetDue: z
    .int()
    .describe('Includes the coming instalments of the current contract year, unless they are prepaid'),
  prepaid: z.int(),
  unpaid: z.int().describe('`overdue`, `notYetDue` and `unconfirmed` together'),
});
export type Balance = z.infer<typeof balanceSchema>;

const upgradeDifferences = z
  .array(postingSchema)
  .describe('Where the ledger differs from what the release before it showed');

export const accountSchema = z.object({
  customer: z.string(),
  balances: z.array(balanceSchema),
  contracts: z.array(
    balanceSchema.pick({ currency: true, balance: true, ageing: true }).extend({
      upcoming: z.int().describe('The instalments of the current contract year that are not charged yet'),
      contract: z.string(),
      hasEnded: z.boolean(),
      isCounted: z.boolean().describe('Whether it is part of the customer’s balance'),
    }),
  ),
  upgradeDifferences,
});
export type CustomerAccount = z.infer<typeof accountSchema>;

export const receivablesSchema = z.object({
  items: z.array(balanceSchema.extend({ customer: z.string(), customerName: z.string() })),
  totals: z.array(balanceSchema),
  upgradeDifferences,
});
export type Receivables = z.infer<typeof receivablesSchema>;

export const confirmationStates = ['draft', 'pending', 'returned', 'withdrawn', 'confirmed'] as const;

export const workSchema = z.object({ title: z.string().optional(), from: z.string(), to: z.string() });

export type Work = z.infer<typeof workSchema>;

/** `text` is the statement as canonical JSON, and `hash` its SHA-256. */
export type LoadedStatement = {
  statement: Statement;
  text: string;
  hash: string;
  state: (typeof confirmationStates)[number];
  no?: string | undefined;
  approval?: string | undefined;
  signer?: { name: string; at: number; authentication?: string } | undefined;
  /** Always the current one, so it is not part of `text`. */
  payee?: Payee | undefined;
  /** Paid under the contract and not included in `closing`. Not part of `text` either. */
  paidSince?: number | undefined;
  /** What each overage was for, by the line's `about`. A title may name a person, so it is not part of `text`. */
  works?: Record<string, Work> | undefined;
  /** The statement that was submitted in place of this returned or withdrawn one. */
  replacedBy?: string | undefined;
  /** The owner's reason for returning it. */
  objection?: string | undefined;
  /** The names of the owners who would be asked to confirm it. */
  recipients?: string[];
  /** The contract's last submitted statement, of any period. */
  latest?:
    | (Pick<LoadedStatement, 'state' | 'objection'> & { no: string; period: Statement['period'] })
    | undefined;
};
