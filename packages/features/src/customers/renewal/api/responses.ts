import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { instant, model } from '@perennial/service-kit/response';
import { isHeldRow } from '@perennial/store/customers/register/held';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import { z } from 'zod';
import { hooks } from '../../../registry/hooks.ts';
import type { Store } from '../../../store.ts';
import { asEntered, isAgreed, isUnconfirmed, latestRenewal, nextContractOf } from '../queries/next.ts';
import { type Renewal, renewalStates } from '../records.ts';

export const renewalSchema = model('Renewal', {
  no: z.string(),
  customer: z.string(),
  contract: z.string(),
  next: z
    .string()
    .describe('The id that the next contract has, or will have. Within a longer term it is `contract`'),
  state: z.enum(renewalStates),
  from: z.string(),
  to: z.string(),
  title: z.string().optional(),
  fee: z.number(),
  oldFee: z.number().optional(),
  currency: z.string(),
  onPaper: z.boolean(),
  isUnconfirmed: z.boolean().describe('Entered at a higher fee, without a confirmation or a signed paper'),
  approval: z.string().optional(),
  remark: z.string().optional().describe('Why the owner refused'),
  signer: z.object({ name: z.string(), at: instant, authentication: z.string().optional() }).optional(),
  openedAt: instant,
});

export const renewalView = async (store: Store, scope: Scope, renewal: Renewal) => ({
  ...(await asEntered(store, scope, renewal)),
  isUnconfirmed: await isUnconfirmed(store, scope, renewal),
});

export const statusSchema = model('RenewalStatus', {
  latest: renewalSchema.optional().describe('The newest renewal of this contract'),
  origin: renewalSchema.optional().describe('The renewal that created this contract'),
  next: z.string().optional().describe('The contract that continues it'),
  reviewOffer: z
    .object({
      no: z.string(),
      from: z.string(),
      to: z.string(),
      currency: z.string(),
      fees: z.array(z.number()),
      remark: z.string().optional(),
    })
    .optional()
    .describe('The proposal of an annual review, until one of its options is offered'),
  hasOwner: z.boolean().describe('Whether an offer can reach an owner'),
  isHeld: z.boolean().describe('Whether mail to the customer is still held after an import'),
});

export const statusView = async (store: Store, scope: Scope, contract: Contract) => {
  const { id, customer } = contract;
  const latest = await latestRenewal(store, scope, id);
  const origin = (await store.renewals.list(scope, { next: id })).items.find(
    (one) => isAgreed(one) && one.contract !== id,
  );
  return {
    latest: latest && (await renewalView(store, scope, latest)),
    origin: origin && (await renewalView(store, scope, origin)),
    next: (await nextContractOf(store, scope, contract))?.id,
    reviewOffer: (await Promise.all(hooks.map((one) => one.openOffer?.(store, scope, id)))).find(Boolean),
    hasOwner: (await ownersOf(store, scope, customer)).length > 0,
    isHeld: isHeldRow(await store.registers.get(scope, 'customers', customer)),
  };
};
