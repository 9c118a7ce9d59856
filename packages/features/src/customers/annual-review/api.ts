import { DomainError, notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { parseFileAs, readFileBody } from '@perennial/feature-kit/http/read-file';
import { addReadRoutes, findRecord } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { contractSourceSchema } from '../../contracts/contract/api/index.ts';
import { acceptProposal, declineProposal } from './actions/decide.ts';
import { submitReview } from './actions/submit.ts';
import { reviewSchema, whatIfSchema } from './api/responses.ts';
import { reviewBody, whatIfBody } from './model.ts';
import { annualReview as type } from './records.ts';
import { type AnnualReview, reportOf, reviewLimits } from './rules.ts';

const tag = type.labels.en.plural;

const viewOf = (review: AnnualReview) => {
  const { isFinal, currency, renewal, unmeasured } = reportOf(review);
  return { ...review, isFinal, currency, renewal, coverage: unmeasured?.coverage };
};

const answers = {
  accept: {
    summary: 'Choose an option of the renewal proposal',
    description:
      'It is offered to the customer’s owner as a renewal, whose confirmation creates or amends the contract.',
    body: closed({ option: z.int().min(1).optional().describe('Default: the first that is offered') }),
  },
  decline: {
    summary: 'Decline the renewal proposal, and end its open offer',
    body: closed({ reason: reasonText }),
  },
};

export const routes: Routes = (app, deps) => {
  const { store } = deps;
  addReadRoutes(app, type, store.annualReviews, { schema: reviewSchema, of: viewOf });

  route(app, {
    method: 'post',
    path: '/v1/contract-years/:id/what-if',
    permission: 'fee.read',
    summary: 'Replay a year’s tickets under another SLA',
    description: 'Stores nothing. `{}` replays them under the SLA that would carry on into the next year.',
    tag,
    body: whatIfBody,
    response: whatIfSchema,
    handle: async (c, { readBody, respond }) => {
      const id = c.req.param('id');
      const result = await store.annualReports.whatIf(c.var.scope, id, await readBody());
      if (!result) throw notFound(msg('record.notFound', { id }));
      return respond(result);
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/contract-years/:id/annual-reviews',
    permission: 'report.seal',
    summary: 'Submit a contract year’s report for signature (JSON or YAML)',
    description: `Freezes it, from ${reviewLimits.daysAhead} days before the year ends. The project manager and the customer’s owner sign it.`,
    tag,
    body: reviewBody,
    response: reviewSchema,
    statuses: { 201: 'The review', 409: 'It is too early, or another review of the year awaits a signature' },
    handle: async (c, { respond }) => {
      const [year, input] = [c.req.param('id'), parseFileAs(reviewBody, await readFileBody(c))];
      return respond(viewOf(await submitReview(deps, c.var.scope, year, input)), 201);
    },
  });

  for (const [name, { body, ...declared }] of Object.entries(answers))
    route(app, {
      ...declared,
      body,
      tag,
      response: reviewSchema,
      method: 'post',
      path: `/v1/annual-reviews/:no/${name}`,
      permission: 'renewal.decide',
      handle: async (c, { readBody, respond }) => {
        const { scope } = c.var;
        const review = await findRecord(store.annualReviews, scope, c.req.param('no') ?? '');
        const answer = await readBody();
        const answering =
          'reason' in answer
            ? declineProposal(deps, scope, review, answer.reason)
            : acceptProposal(deps, scope, review, answer.option);
        return respond(viewOf(await answering));
      },
    });

  route(app, {
    method: 'get',
    path: '/v1/annual-reviews/:no/draft',
    permission: 'contract.write',
    summary: 'Get the accepted contract as a file',
    tag,
    response: contractSourceSchema,
    statuses: { 200: 'The draft', 409: 'The proposal has not been accepted' },
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { no, contract, draft } = await findRecord(store.annualReviews, scope, c.req.param('no'));
      if (!draft) throw new DomainError('record.illegalTransition', msg('annualReview.noDraft', { no }));
      const amended = draft.id === contract ? await store.contracts.get(scope, contract) : undefined;
      return respond({ version: amended?.version ?? 0, file: draft });
    },
  });
};
