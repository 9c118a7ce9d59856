import { DomainError, invalidField } from '@perennial/domain/errors';
import type { RecordAction } from '@perennial/feature-kit/record/actions';
import { msg } from '@perennial/messages/message';
import type { z } from 'zod';
import type { UseCaseDeps } from '../../deps.ts';
import { authorOf } from '../../people/actions/name-of.ts';
import { deliveryBody, estimateBody, withdrawalBody } from '../model.ts';
import { type Customization, type CustomizationStep, mayTake } from '../rules.ts';
import { drawOf } from './follow.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;
type Step<Schema extends z.ZodType> = RecordAction<Customization, z.output<Schema>>;

const requireStep = (step: CustomizationStep, { no, state }: Customization): void => {
  if (!mayTake(step, state))
    throw new DomainError('record.illegalTransition', msg(`customization.cannot.${step}`, { no }));
};

export const estimateStep = ({ store, now }: Deps): Step<typeof estimateBody> => ({
  name: 'estimate',
  summary: 'Estimate a customization, and ask the customer to approve it',
  description: 'Reserves the hours. A new estimate replaces an approved one.',
  body: estimateBody,
  async apply(old, body, scope) {
    const { no, site, customer } = old;
    const installed = (await store.registers.get(scope, 'sites', site))?.installed ?? [];
    const products = installed.map(({ product }) => product);
    if (products.length > 0 && !products.includes(body.product))
      throw invalidField('/product', 'unknown', msg('customization.product', { site, products }));
    if (!(await store.contracts.inForce(scope, customer, now(), site)))
      throw invalidField('', 'noContract', msg('contract.noneInForce', { customer }));
    requireStep('estimate', old);
    const estimate = { ...body, by: await authorOf(store, scope), at: now(), draw: `${no}.${old.rev}` };
    return {
      record: { ...old, state: 'estimated', estimate, remark: undefined },
      action: 'estimated',
      changes: [{ path: '/estimate/hours', old: old.estimate?.hours ?? null, new: body.hours }],
    };
  },
  async also(session, { scope, old, record }) {
    if (old.estimate) await store.draws.settle(session, drawOf(old), false);
    await store.draws.reserve(session, scope, drawOf(record));
  },
});

export const deliverStep = ({ store, now }: Deps): Step<typeof deliveryBody> => ({
  name: 'deliver',
  summary: 'Deliver a customization, and ask the customer to accept it',
  body: deliveryBody,
  async apply(old, body, scope) {
    requireStep('deliver', old);
    const max = old.estimate?.hours ?? 0;
    const { hours = max } = body;
    if (hours > max) throw invalidField('/hours', 'tooLarge', msg('customization.hours', { max }));
    const delivery = { ...body, hours, by: await authorOf(store, scope), at: now() };
    return { record: { ...old, state: 'delivered', delivery, remark: undefined }, action: 'delivered' };
  },
});

export const withdrawStep = ({ store }: Deps): Step<typeof withdrawalBody> => ({
  name: 'withdraw',
  summary: 'Withdraw a customization, and release its hours',
  body: withdrawalBody,
  reason: 'always',
  apply(old, { reason }) {
    requireStep('withdraw', old);
    return { record: { ...old, state: 'withdrawn', remark: reason }, action: 'withdrawn', reason };
  },
  async also(session, { old }) {
    if (old.estimate) await store.draws.settle(session, drawOf(old), false);
  },
});
