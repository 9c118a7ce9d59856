import { DomainError } from '@perennial/domain/errors';
import type { RecordType, StoredRecord } from '@perennial/domain/platform/record/define';
import type { Scope } from '@perennial/domain/scope/rules';
import { findRecord } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import type { App } from '@perennial/service-kit/app';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Session } from '@perennial/store/core/transaction';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { postLedger } from '../actions/post.ts';
import { chargeFor, contractToCharge, type PricedWork, priceOf, reversePrice } from '../actions/price.ts';
import { priceBody } from '../model.ts';
import { tag } from './entered.ts';

type Priceable<R extends StoredRecord> = {
  type: RecordType<R>;
  records: RecordRepository<R>;
  /** Undefined unless it is finished work for a customer. */
  workOf: (record: R) => PricedWork | undefined;
  /** Returns what the work has drawn from the contract, including overage. */
  release: (session: Session, scope: Scope, record: R) => Promise<void>;
};

const response = model('WorkPrice', {
  price: z.int().optional().describe('As the vendor entered it. Absent if it entered none'),
  currency: z.string().optional(),
  contract: z.string().optional(),
  item: z.string().optional().describe('Its charge in the contract’s account'),
});

export const addPriceRoutes = <R extends StoredRecord>(
  app: App,
  deps: IntakeDeps,
  { type, records, workOf, release }: Priceable<R>,
): void => {
  const { store, now } = deps;
  const shared = { path: `/v1/${type.path}/:${type.idField}/price`, tag, response } as const;
  const name = type.labels.en.singular.toLowerCase();
  const shown = async (scope: Scope, id: string) => {
    const { amount: price, currency, contract, no: item } = (await priceOf(store, scope, id)) ?? {};
    return { price, currency, contract, item };
  };
  route(app, {
    ...shared,
    method: 'get',
    permission: 'credit.read',
    summary: `Get the price of one ${name}`,
    handle: async (c, { respond }) => {
      const id = c.req.param(type.idField) ?? '';
      await findRecord(records, c.var.scope, id);
      return respond(await shown(c.var.scope, id));
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    permission: 'price.write',
    summary: `Charge a price for one ${name}`,
    description: 'It replaces an earlier price. Priced work uses no allowance, and is never overage.',
    body: priceBody,
    statuses: { 200: 'The price', 409: 'The work is not finished' },
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param(type.idField) ?? ''];
      const record = await findRecord(records, scope, id);
      const body = await readBody();
      const work = workOf(record);
      if (!work) throw new DomainError('record.illegalTransition', msg('statement.notFinished', { no: id }));
      const charge = chargeFor(work, await contractToCharge(deps, scope, work, body.currency), body, now());
      // Creations of items conflict with each other, so of two prices at once the later reverses the earlier.
      if ((await priceOf(store, scope, id))?.amount !== body.price)
        await store.accountItems.create(scope, charge, 'recorded', async (session) => {
          await reversePrice(deps, session, scope, id);
          await release(session, scope, record);
        });
      await postLedger(store, scope, work.customer, now());
      return respond(await shown(scope, id));
    },
  });
};
