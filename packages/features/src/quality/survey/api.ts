import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { invalidField, notFound } from '@perennial/domain/errors';
import { isWithinPeriod, narrowedTo } from '@perennial/domain/platform/access/period';
import { may } from '@perennial/domain/platform/access/policy';
import { date } from '@perennial/domain/platform/record/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { startOfDay } from '@perennial/domain/time/china';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { trainingDeps } from '../training/api/index.ts';
import { openSurvey, sendLinks } from './actions/open.ts';
import { advanceSurvey } from './actions/sweep.ts';
import { linkRoutes, takeAnswer } from './api/link.ts';
import { findContract, planRoutes, settingsOf } from './api/plans.ts';
import { satisfactionSchema, surveySchema, surveyView, tag } from './api/responses.ts';
import { answerBody, newSurvey, type Survey } from './model.ts';
import { satisfactionSummary } from './queries/satisfaction.ts';

const contract = z.string().min(1).max(100);
const listQuery = z.strictObject({
  contract: contract.optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(4_000).optional(),
});
const summaryQuery = z.strictObject({
  contract,
  from: date.optional(),
  to: date.optional().describe('Inclusive'),
});

const isShown = (scope: Scope, { openedAt, invitations }: Survey): boolean =>
  isWithinPeriod(scope, openedAt) &&
  (may(scope, 'survey.results') || invitations.some(({ person }) => person === scope.actor.id));

const ownRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const find = async (scope: Scope, no: string): Promise<Survey> => {
    const survey = await store.surveys.get(scope, no);
    if (!survey || !isShown(scope, survey)) throw notFound(msg('record.notFound', { id: no }));
    return survey;
  };
  route(app, {
    method: 'get',
    path: '/v1/surveys',
    permission: 'survey.read',
    tag,
    query: listQuery,
    summary: 'List satisfaction surveys, newest first',
    response: page(surveySchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { items, nextCursor } = await store.surveys.list(scope, readQuery());
      const shown = items.filter((one) => isShown(scope, one));
      return respond({ items: shown.map((one) => surveyView(scope, one, now())), nextCursor });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/surveys/:no',
    permission: 'survey.read',
    summary: 'Get one survey',
    tag,
    response: surveySchema,
    handle: async (c, { respond }) =>
      respond(surveyView(c.var.scope, await find(c.var.scope, c.req.param('no')), now())),
  });
  route(app, {
    method: 'get',
    path: '/v1/satisfaction',
    permission: 'survey.results',
    tag,
    query: summaryQuery,
    summary: 'Get a contract’s response rate, scores and trend',
    response: satisfactionSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const query = readQuery();
      const { id } = await findContract(deps, scope, query.contract);
      const { from = 0, to = Infinity } = narrowedTo(scope, {
        from: query.from === undefined ? undefined : startOfDay(query.from),
        to: query.to === undefined ? undefined : startOfDay(query.to) + dayMs,
      });
      return respond(await satisfactionSummary(store, scope, id, { from, to }, now()));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/surveys',
    permission: 'survey.write',
    tag,
    body: newSurvey,
    summary: 'Send a survey now',
    description: 'If the contract has an open survey of this kind, it is returned instead.',
    statuses: { 201: 'The survey' },
    response: surveySchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { kind, ...given } = await readBody();
      const found = await findContract(deps, scope, given.contract);
      // The reports of the contract in force would leave its scores out.
      if (dateAt(found.timeZone, now()) < found.from)
        throw invalidField(
          '/contract',
          'notStarted',
          msg('survey.contractNotStarted', { contract: found.id, from: found.from }),
        );
      const settings = await settingsOf(deps, scope, found, given);
      // One that has just expired would still count as open.
      for (const old of (await store.surveys.list(scope, { contract: found.id })).items)
        if (!old.closed) await advanceSurvey(trainingDeps(deps), scope, old);
      const survey = await openSurvey(
        deps,
        scope,
        { contract: found.id, customer: found.customer, kind },
        settings,
      );
      return respond(surveyView(scope, await sendLinks(trainingDeps(deps), scope, survey), now()), 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/surveys/:no/answer',
    permission: 'survey.answer',
    summary: 'Answer a survey that you were invited to',
    tag,
    body: answerBody,
    statuses: { 200: 'The survey', 409: 'You have already answered, or the survey has closed' },
    response: surveySchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { no } = await find(scope, c.req.param('no'));
      await takeAnswer(deps, scope, no, { via: 'portal', ...(await readBody()) });
      return respond(surveyView(scope, await find(scope, no), now()));
    },
  });
};

export const routes: Routes[] = [ownRoutes, planRoutes, linkRoutes];
