import { periodName } from '@perennial/domain/attainment/schema';
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { toResponse } from '@perennial/service-kit/to-response';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { findContract } from '../../contract/api/index.ts';
import { submitStatement } from '../actions/submit.ts';
import { confirmationStates, type LoadedStatement, statementKey, statementSchema } from '../model.ts';

const tag = 'Statements of account';
const query = statementKey.omit({ contract: true }).strict();
const body = z.strictObject({ period: periodName });

const response = model('AccountStatement', {
  ...statementSchema.shape,
  state: z.enum(confirmationStates),
  hash: z.string().describe('Of `/exports/statement.json`'),
  no: z.string().optional(),
  approval: z.string().optional(),
  signer: z.object({ name: z.string(), at: instant }).optional(),
});

const shown = (loaded: LoadedStatement) => toResponse(response, { ...loaded, ...loaded.statement });

export const statementRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/statement',
    permission: 'fee.read',
    summary: 'Get a statement of account',
    description: 'Of a `period`, by default the current contract year. A confirmed statement never changes.',
    tag,
    query,
    response,
    handle: async (c, { readQuery }) => {
      const [contract, key] = [c.req.param('id'), readQuery()];
      const found = await store.accounts.read(c.var.scope, { contract, ...key });
      if (!found) throw notFound(msg('record.notFound', { id: key.no ?? contract }));
      return c.json(shown(found));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/statement',
    permission: 'statement.submit',
    summary: 'Submit a statement for the customer’s owner to confirm',
    tag,
    body,
    statuses: { 200: 'The statement with its approval', 409: 'The period has not ended' },
    response,
    handle: async (c, { readBody }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      return c.json(shown(await submitStatement(deps, scope, contract, (await readBody()).period)));
    },
  });
};
