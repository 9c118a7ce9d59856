import { reportInput } from '@perennial/domain/contracts/attainment/schema';
import { route } from '@perennial/service-kit/route';
import { isHeldRow } from '@perennial/store/customers/register/held';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from '../../contract/api/index.ts';
import { mailRecipients, sendQuarterly } from '../quarterly/send.ts';
import { recipientsSchema, sealedReportSchema } from './responses.ts';

export const sendRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/report-recipients',
    permission: 'report.seal',
    summary: 'List who gets a contract’s quarterly reports by mail',
    tag: 'Reports',
    response: recipientsSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { customer } = await findContract(store, scope, c.req.param('id'));
      return respond({
        recipients: (await mailRecipients(store, scope, customer)).map(({ name, email }) => ({
          name,
          email,
        })),
        isHeld: isHeldRow(await store.registers.get(scope, 'customers', customer)),
      });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/reports/quarterly/send',
    permission: 'report.seal',
    summary: 'Seal the report of an ended quarter, and mail it without signatures',
    description:
      'Needs the setting `confirmByMail`, and a contract without `signaturesOnly`. A pending request for signatures is withdrawn. A repeat sends nothing.',
    tag: 'Reports',
    body: reportInput,
    statuses: {
      200: 'The report’s hash, and when it was sealed',
      409: 'The quarter has not ended, the report needs signatures, or it has no recipient',
    },
    response: sealedReportSchema,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, key] = [c.var, await readBody()];
      const contract = await findContract(store, scope, key.contract);
      const { hash, sealedAt = 0 } = await sendQuarterly(deps, scope, contract, key.period);
      return respond({ ...key, hash, sealedAt });
    },
  });
};
