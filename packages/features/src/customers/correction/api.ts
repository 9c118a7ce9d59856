import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { type Difference, figureUnits } from '@perennial/domain/customers/correction/rules';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { findContract } from '../../contracts/contract/api/index.ts';
import { correctReport } from './actions/correct.ts';
import { signedReports } from './queries/signed-reports.ts';

const report = z
  .string()
  .min(1)
  .max(40)
  .describe('The period of a quarterly report, or the number of an annual review');
const query = z.strictObject({ report: report.optional() });
const body = z.strictObject({ report, reason: reasonText });

const signedReportSchema = model('SignedReport', {
  kind: z.enum(['quarterly', 'annual']),
  report,
  hash: z.string(),
  corrects: z.string().optional(),
  correction: z.object({ report, isSigned: z.boolean() }).optional(),
  differences: z.array(
    z.object({
      figure: z.enum(Object.keys(figureUnits) as Difference['figure'][]),
      service: z.enum(serviceKeys).optional(),
      signed: z.number().nullable(),
      now: z.number().nullable(),
    }),
  ),
});

export const routes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/signed-reports',
    permission: 'fee.read',
    summary: 'Check a contract’s finalised reports against today’s calculation',
    tag: 'Reports',
    query,
    response: list(signedReportSchema).extend({ currency: z.string() }),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      return respond({
        currency: currencyOf(contract),
        items: await signedReports(store, scope, contract, readQuery().report),
      });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/corrections',
    permission: 'report.seal',
    summary: 'Correct a finalised report',
    description:
      'Makes a new report that refers to it. The project manager and the customer’s owner sign that.',
    tag: 'Reports',
    body,
    statuses: { 201: 'The name of the correction', 409: 'No figure differs' },
    response: z.object({ report }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      return respond({ report: await correctReport(deps, scope, contract, await readBody()) }, 201);
    },
  });
};
