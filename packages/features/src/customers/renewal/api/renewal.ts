import { DomainError } from '@perennial/domain/errors';
import { vendorOf } from '@perennial/domain/scope/rules';
import { addReadRoutes } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from '../../../contracts/contract/api/index.ts';
import { renew, requestAgain } from '../actions/renew.ts';
import { withdrawOffers } from '../actions/withdraw.ts';
import { renewalBody } from '../model.ts';
import { isOutdated, isUnconfirmed, latestRenewal } from '../queries/next.ts';
import { records } from '../records.ts';
import { renewalSchema, renewalView, statusSchema, statusView } from './responses.ts';

const tag = 'Renewals';

export const renewalRoutes: Routes = (app, deps) => {
  const { store } = deps;
  addReadRoutes(app, records.renewals, store.renewals, {
    schema: renewalSchema,
    of: (renewal, scope) => renewalView(store, scope, renewal),
  });
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/renewal',
    permission: 'fee.read',
    summary: 'Get the state of a contract’s renewal',
    tag,
    response: statusSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      return respond(
        await statusView(store, vendorOf(scope), await findContract(store, scope, c.req.param('id'))),
      );
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/renewal',
    permission: 'contract.write',
    summary: 'Offer a renewal, or record one that was agreed on paper',
    description:
      'The owner’s confirmation of an offer creates the next contract. A new offer replaces the open one.',
    tag,
    body: renewalBody,
    response: renewalSchema,
    statuses: { 201: 'The renewal', 409: 'The contract is already renewed, or the customer is lost' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      return respond(
        await renewalView(store, scope, await renew(deps, scope, contract, await readBody())),
        201,
      );
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/renewal/withdraw',
    permission: 'contract.write',
    summary: 'Withdraw a contract’s open renewal offers',
    tag,
    response: statusSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      await withdrawOffers(store, scope, contract.id);
      return respond(await statusView(store, scope, contract));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/renewal/request',
    permission: 'contract.write',
    summary: 'Ask the owner again to confirm a renewal that was agreed on paper',
    tag,
    response: renewalSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const last = await latestRenewal(
        store,
        scope,
        (await findContract(store, scope, c.req.param('id'))).id,
      );
      if (!last || !(await isUnconfirmed(store, scope, last)))
        throw new DomainError('record.illegalTransition', msg('renewal.nothingToConfirm'));
      const isAsked = last.state === 'pending' && !(await isOutdated(store, scope, last));
      return respond(await renewalView(store, scope, isAsked ? last : await requestAgain(deps, scope, last)));
    },
  });
};
