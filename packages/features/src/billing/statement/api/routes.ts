import { periodName } from '@perennial/domain/contracts/attainment/schema';
import { notFound } from '@perennial/domain/errors';
import { blockingSeats } from '@perennial/domain/platform/approval/signers';
import { vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { locales } from '@perennial/messages/translate';
import { instant, model, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from '../../../contracts/contract/api/index.ts';
import { giveApproval } from '../../../platform/approval/api/index.ts';
import { submitStatement } from '../actions/submit.ts';
import { accountMessages } from '../messages.ts';
import {
  confirmationStates,
  type LoadedStatement,
  statementKey,
  statementSchema,
  workSchema,
} from '../model.ts';
import { tag } from './entered.ts';
import { payeeResponse } from './payee.ts';

const query = statementKey.omit({ contract: true }).strict();
const body = z.strictObject({ period: periodName, currency: statementKey.shape.currency });

const response = model('AccountStatement', {
  ...statementSchema.shape,
  state: z.enum(confirmationStates),
  hash: z.string().describe('Of `/exports/statement.json`'),
  no: z.string().optional(),
  approval: z.string().optional(),
  signer: z.object({ name: z.string(), at: instant, authentication: z.string().optional() }).optional(),
  payee: payeeResponse.optional().describe('Where to pay today. The hash does not cover it'),
  paidSince: z
    .int()
    .optional()
    .describe('Paid later, and not deducted from `closing`. The hash does not cover it'),
  works: z
    .record(z.string(), workSchema)
    .optional()
    .describe('What each overage was for, by the line’s `about`. The hash does not cover it'),
  replacedBy: z.string().optional().describe('The statement that was submitted in its place'),
  hasNoSigner: z.boolean().optional().describe('In the response to a submission: nobody can confirm it yet'),
});

const shown = (loaded: LoadedStatement): ViewOf<typeof response> => ({ ...loaded, ...loaded.statement });

export const statementRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/statement',
    permission: 'account.read',
    summary: 'Get a statement of account',
    description: 'Of a `period`, by default the current contract year. A confirmed statement never changes.',
    tag,
    query,
    response,
    handle: async (c, { readQuery, respond }) => {
      const [contract, key] = [c.req.param('id'), readQuery()];
      const found = await store.accounts.read(c.var.scope, { contract, ...key });
      if (!found) throw notFound(msg('record.notFound', { id: key.no ?? contract }));
      return respond(shown(found));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/statement',
    permission: 'statement.submit',
    summary: 'Submit a statement for the customer’s owner to confirm',
    description:
      'A running period is cut off at today, and one that has not begun is billed up to its first instalment. It withdraws a pending statement that covers any of the same days.',
    tag,
    body,
    statuses: {
      200: 'The statement with its approval',
      409: 'The period begins after today and after the contract, or ends before the opening position',
    },
    response,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const contract = await findContract(store, scope, c.req.param('id'));
      const withdraw = async (approval: string, no: string): Promise<void> => {
        // The system is the author of a statement's approval.
        const author = vendorOf(scope);
        const record = await store.approvals.get(author, approval);
        const reason = locales.map((locale) => accountMessages(locale)('replacedBy', { no })).join(' ');
        const command = { key: no, receivedAt: c.var.receivedAt };
        if (record?.state === 'pending')
          await giveApproval(deps, author, record, { name: 'withdraw', body: { reason } }, command);
      };
      const submitted = await submitStatement({ ...deps, withdraw }, scope, contract, await readBody());
      const approval = await store.approvals.get(vendorOf(scope), submitted.approval ?? '');
      const holders = await store.identity.grants.holders(scope.tenant, deps.now(), contract.customer);
      const hasNoSigner = approval && blockingSeats(approval, holders, deps.now()).length > 0;
      return respond({ ...shown(submitted), ...(hasNoSigner && { hasNoSigner }) });
    },
  });
};
