import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { RecordAction } from '@perennial/feature-kit/record/actions';
import { msg } from '@perennial/messages/message';
import type { z } from 'zod';
import { contractToCharge } from '../../../billing/statement/actions/price.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { authorOf } from '../../../platform/people/actions/name-of.ts';
import { productsOf } from '../../../prevention/product/queries/of-site.ts';
import { agreementBody, deliveryBody, estimateBody, withdrawalBody } from '../model.ts';
import { type Customization, type CustomizationStep, mayTake } from '../rules.ts';
import { drawOf, enterAtSite, settleAccepted } from './follow.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;
type Step<Schema extends z.ZodType> = RecordAction<Customization, z.output<Schema>>;

const requireStep = async (
  { store }: Deps,
  scope: Scope,
  step: CustomizationStep,
  { no, state, estimate, delivery }: Customization,
): Promise<void> => {
  if (!mayTake(step, state))
    throw new DomainError('record.illegalTransition', msg(`customization.cannot.${step}`, { no }));
  // The job may not have acted on the owner's decision yet.
  const awaited = mayTake('agree', state) && (delivery ?? estimate)?.approval;
  if (awaited && (await store.approvals.get(scope, awaited))?.state !== 'pending')
    throw new DomainError('record.illegalTransition', msg('customization.decided', { no }));
};

/** Undefined if neither the site nor the vendor's products tell. */
const productFor = async (
  { store }: Deps,
  scope: Scope,
  site: string,
  given?: string,
): Promise<string | undefined> => {
  const products =
    (await store.registers.get(scope, 'sites', site))?.installed?.map(({ product }) => product) ?? [];
  const known = products.length > 0 ? products : (await productsOf(store, scope)).map(({ id }) => id);
  const product = given ?? (known.length === 1 ? known[0] : undefined);
  if (products.length > 0 && !products.includes(product ?? ''))
    throw invalidField('/product', 'unknown', msg('customization.product', { site, products }));
  return product;
};

/** Takes a waiting estimate or delivery as agreed, on the vendor's word. */
const withAgreement = async (
  { store, now }: Deps,
  scope: Scope,
  edit: Edit<Customization>,
  given: z.output<typeof agreementBody> | undefined,
): Promise<Edit<Customization>> => {
  const { record, changes = [] } = edit;
  const { estimate, delivery } = record;
  if (!given || !estimate) return edit;
  if (delivery) await enterAtSite({ store }, vendorOf(scope), record);
  const entered = { approval: undefined, agreed: { ...given, by: await authorOf(store, scope), at: now() } };
  return {
    ...edit,
    changes: [
      ...changes,
      { path: `/${delivery ? 'delivery' : 'estimate'}/agreed/via`, old: null, new: given.via },
    ],
    record: delivery
      ? { ...record, state: 'accepted', acceptedAt: now(), delivery: { ...delivery, ...entered } }
      : { ...record, state: 'approved', estimate: { ...estimate, ...entered } },
  };
};

const settleIfAccepted =
  (deps: Deps): NonNullable<Step<z.ZodType>['also']> =>
  async (session, { scope, record }) => {
    if (record.state === 'accepted') await settleAccepted(deps, session, scope, record);
  };

export const estimateStep = (deps: Deps): Step<typeof estimateBody> => ({
  name: 'estimate',
  summary: 'Estimate a customization, and ask the customer to approve it',
  description:
    'A price is charged on acceptance. Without one, the hours are reserved. A new estimate replaces the last.',
  body: estimateBody,
  async apply(old, { agreed, price, currency, ...body }, scope) {
    const { store, now } = deps;
    const { no, site, customer } = old;
    if (price === undefined && body.hours === undefined)
      throw invalidField('/hours', 'required', msg('customization.priceOrHours'));
    const product = await productFor(deps, scope, site, body.product);
    const contract = price !== undefined && (await contractToCharge(deps, scope, old, currency));
    if (!contract && !(await store.contracts.inForce(scope, customer, now(), site)))
      throw invalidField('', 'noContract', msg('contract.noneInForce', { customer }));
    await requireStep(deps, scope, 'estimate', old);
    const terms = { ...body, hours: body.hours, product, price };
    if (
      old.state === 'estimated' &&
      !agreed &&
      canonicalText({ ...old.estimate, ...terms }) === canonicalText(old.estimate)
    )
      return { record: old, action: 'estimated' };
    const estimate = {
      ...terms,
      ...(contract && {
        currency: currencyOf(contract),
        contract: contract.id,
        taxMilliPct: contract.tax?.milliPct,
      }),
      by: await authorOf(store, scope),
      at: now(),
      draw: `${no}.${old.rev}`,
    };
    const changes = (['hours', 'price'] as const)
      .map((name) => ({
        path: `/estimate/${name}`,
        old: old.estimate?.[name] ?? null,
        new: estimate[name] ?? null,
      }))
      .filter((change) => change.old !== change.new);
    const record: Customization = { ...old, state: 'estimated', estimate, remark: undefined };
    return withAgreement(deps, scope, { record, action: 'estimated', changes }, agreed);
  },
  async also(session, { scope, old, record }) {
    if (old.estimate) await deps.store.draws.settle(session, drawOf(old), false);
    await deps.store.draws.reserve(session, scope, drawOf(record));
  },
});

export const deliverStep = (deps: Deps): Step<typeof deliveryBody> => ({
  name: 'deliver',
  summary: 'Deliver a customization, and ask the customer to accept it',
  body: deliveryBody,
  async apply(old, { agreed, ...body }, scope) {
    await requireStep(deps, scope, 'deliver', old);
    const { hours: max, price } = old.estimate ?? {};
    const { hours = max } = body;
    if (hours && max && hours > max && price === undefined)
      throw invalidField('/hours', 'tooLarge', msg('customization.hours', { max }));
    const delivery = { ...body, hours, by: await authorOf(deps.store, scope), at: deps.now() };
    const record: Customization = { ...old, state: 'delivered', delivery, remark: undefined };
    return withAgreement(deps, scope, { record, action: 'delivered' }, agreed);
  },
  also: settleIfAccepted(deps),
});

export const agreeStep = (deps: Deps): Step<typeof agreementBody> => ({
  name: 'agree',
  summary: 'Record that the customer agreed to the estimate or the delivery in another way',
  description: 'It is shown as the vendor’s entry, and the request to the owner is withdrawn.',
  body: agreementBody,
  async apply(record, agreed, scope) {
    await requireStep(deps, scope, 'agree', record);
    return withAgreement(deps, scope, { record, action: 'agreement-recorded' }, agreed);
  },
  also: settleIfAccepted(deps),
});

export const withdrawStep = (deps: Deps): Step<typeof withdrawalBody> => ({
  name: 'withdraw',
  summary: 'Withdraw a customization, and release its hours',
  body: withdrawalBody,
  reason: 'always',
  async apply(old, { reason }, scope) {
    await requireStep(deps, scope, 'withdraw', old);
    return { record: { ...old, state: 'withdrawn', remark: reason }, action: 'withdrawn', reason };
  },
  async also(session, { old }) {
    if (old.estimate) await deps.store.draws.settle(session, drawOf(old), false);
  },
});
