import { registerId } from '@perennial/domain/customers/register/id';
import { notFound } from '@perennial/domain/errors';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import { may } from '@perennial/domain/platform/access/policy';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { localized } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { localeOf } from '@perennial/service-kit/language';
import { page, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { fileOptions } from '@perennial/tabular/read-table';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { meteringOf, withinContracts } from '../../../contracts/entitlement/api/index.ts';
import { sendInvitations } from '../actions/invite.ts';
import { checkResults, recordResults } from '../actions/results.ts';
import { cancelSession, changeSession, planSession } from '../actions/schedule.ts';
import { newSession, sessionCancel, sessionResults, sessionUpdate } from '../model.ts';
import { maySeeSession } from '../records.ts';
import { sessionStates, type TrainingSession } from '../rules.ts';
import { readResults } from './read-results.ts';
import { resultsImportSchema, sessionSchema } from './responses.ts';
import { requestOf, trainingDeps } from './shared.ts';

const query = z.strictObject({
  course: registerId.optional(),
  customer: registerId.optional(),
  state: z.enum(sessionStates).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(4_000).optional(),
});

const importQuery = z.strictObject({
  dryRun: z.stringbool().default(false),
  encoding: fileOptions.encoding,
  sheet: fileOptions.sheet,
});

const isShown = (scope: Scope, session: TrainingSession): boolean =>
  overlapsPeriod(scope, session.startsAt, session.startsAt + session.minutes * 60_000) &&
  maySeeSession(session, scope);

export const sessionRoutes: Routes = (app, deps) => {
  const { store } = deps;
  const view = async (scope: Scope, session: TrainingSession): Promise<ViewOf<typeof sessionSchema>> => {
    const seesAll = may(scope, 'competence.read');
    const shown = session.attendees.filter(({ person }) => seesAll || person === scope.actor.id);
    const ids = [session.trainer, ...shown.map(({ person }) => person)];
    const people = await store.registers.getMany(vendorOf(scope), 'people', ids);
    const nameOf = (id: string): string => people.get(id)?.name ?? id;
    const attendees = shown.map((one) => ({ ...one, name: nameOf(one.person) }));
    return { ...session, attendees, trainerName: nameOf(session.trainer) };
  };
  const find = async (scope: Scope, no: string): Promise<TrainingSession> => {
    const session = await store.trainingSessions.get(scope, no);
    if (!session || !isShown(scope, session)) throw notFound(msg('record.notFound', { id: no }));
    return session;
  };
  const announce = async (scope: Scope, session: TrainingSession) =>
    view(scope, await sendInvitations(trainingDeps(deps), scope, session));
  const shared = { tag: 'Training', response: sessionSchema };
  const addStep = <Body extends z.ZodType>(
    path: string,
    summary: string,
    body: Body,
    step: (
      scope: Scope,
      found: TrainingSession,
      body: z.output<Body>,
    ) => Promise<TrainingSession | undefined>,
  ): void =>
    route(app, {
      ...shared,
      method: 'post',
      path: `/v1/training-sessions/:no${path}`,
      record: 'training-session/:no',
      permission: 'course.write',
      summary,
      body,
      handle: async (c, { readBody, respond }) => {
        const { scope } = c.var;
        const found = await find(scope, c.req.param('no') ?? '');
        return respond(await announce(scope, (await step(scope, found, await readBody())) ?? found));
      },
    });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/training-sessions',
    permission: 'course.read',
    query,
    summary: 'List training sessions, the latest first',
    response: page(sessionSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { items, nextCursor } = await store.trainingSessions.list(scope, readQuery());
      const shown = items.filter((one) => isShown(scope, one));
      return respond({ items: await Promise.all(shown.map((one) => view(scope, one))), nextCursor });
    },
  });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/training-sessions/:no',
    record: 'training-session/:no',
    permission: 'course.read',
    summary: 'Get one training session',
    handle: async (c, { respond }) =>
      respond(await view(c.var.scope, await find(c.var.scope, c.req.param('no')))),
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/training-sessions',
    permission: 'course.write',
    keyed: true,
    summary: 'Plan a training session, and send calendar invitations',
    body: newSession,
    statuses: { 201: 'The session', 409: 'The contract’s training entitlement is used up' },
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const body = await readBody();
      const { serviceRequest } = await meteringOf(deps, scope, {
        ticket: body.ticket,
        kind: 'training',
        customers: body.customer === undefined ? [] : [body.customer],
      });
      const planning = planSession(deps, scope, { ...body, ticket: serviceRequest?.no }, requestOf(c, body));
      return respond(await announce(scope, await withinContracts(deps, scope, receivedAt, planning)), 201);
    },
  });
  addStep('', 'Change a planned session, and update its invitations', sessionUpdate, (scope, found, body) =>
    withinContracts(deps, scope, deps.now(), changeSession(deps, scope, found, body)),
  );
  addStep(
    '/cancel',
    'Cancel a planned session and its invitations',
    sessionCancel,
    (scope, { no }, { reason }) => cancelSession(deps, scope, no, reason),
  );
  addStep(
    '/results',
    'Record attendance and assessment scores',
    sessionResults,
    (scope, found, { results }) => recordResults(deps, scope, found, results),
  );
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/training-sessions/:no/results/import',
    permission: 'course.write',
    summary: 'Record attendance and scores from a CSV or Excel file',
    description:
      'One row for each attendee. One invalid row rejects the file. `dryRun=true` only shows what was read.',
    query: importQuery,
    body: z.string(),
    bodyType: 'text/csv',
    response: resultsImportSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const found = await find(scope, c.req.param('no'));
      const { dryRun, ...options } = readQuery();
      const people = await store.registers.getMany(
        vendorOf(scope),
        'people',
        found.attendees.map(({ person }) => person),
      );
      const { results, ignored } = await readResults(
        new Uint8Array(await c.req.arrayBuffer()),
        [...people.values()],
        options,
      );
      if (dryRun) checkResults(scope, found, results, deps.now());
      else await recordResults(deps, scope, found, results);
      return respond({
        dryRun,
        results,
        ignored: ignored.map((note) => localized(note, localeOf(c)).message),
      });
    },
  });
};
