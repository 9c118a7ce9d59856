import { invalidField } from '@perennial/domain/errors';
import { vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from '../../contract/api/index.ts';
import { requestAcknowledgement } from '../actions/request.ts';
import { acknowledgement, acknowledgementsOf } from '../queries/acknowledgements.ts';
import { appliedAmendment } from '../queries/amendment.ts';

const tag = 'Contracts';
const response = list(model('AmendmentAcknowledgement', acknowledgement.shape));

export const acknowledgementRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/amendments',
    permission: 'fee.read',
    summary: 'List the amendments that the customer’s owner is asked to acknowledge',
    tag,
    response,
    handle: async (c, { respond }) => {
      const { id } = await findContract(store, c.var.scope, c.req.param('id'));
      return respond({ items: await acknowledgementsOf(store, c.var.scope, id) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/amendments/request',
    permission: 'amendment.request',
    summary: 'Ask the owner again to acknowledge an amendment',
    tag,
    body: z.strictObject({ version: z.int() }),
    response,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id } = await findContract(store, scope, c.req.param('id'));
      const { version } = await readBody();
      const found = (await acknowledgementsOf(store, scope, id)).find((one) => one.version === version);
      if (!found || found.state === 'acknowledged')
        throw invalidField('/version', 'state', msg('amendment.nothingToConfirm', { version }));
      await requestAcknowledgement(deps, scope, await appliedAmendment(store, vendorOf(scope), id, version));
      return respond({ items: await acknowledgementsOf(store, scope, id) });
    },
  });
};
