import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { invalidField, refusedBy } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { addReadRoutes, tagOf } from '@perennial/feature-kit/record/read-routes';
import { dateText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { type Message, msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../api-deps.ts';
import { findTicket } from '../../desk/ticket/api/index.ts';
import { addFollowUpRoutes } from './api/follow-up.ts';
import { findIncidents, requireNoOtherCustomer, requireStaff } from './api/guards.ts';
import { addStepRoute } from './api/step-route.ts';
import { detailOf, problemSchema, summaryOf, summarySchema } from './api/view.ts';
import { problemBodies as bodies } from './model.ts';
import { problem as type } from './records.ts';
import { newProblem, withIncidents } from './rules/steps.ts';
import type { Problem } from './rules.ts';

const missing = (code: string, message: Message) => refusedBy('record.illegalTransition', code, message);

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const withSafeStatement = async (scope: Scope, problem: Problem, path: string): Promise<Problem> => {
    const readers = problem.incidents.map(({ customer }) => customer);
    await requireNoOtherCustomer(store, scope, { path, text: problem.statement, readers });
    return problem;
  };

  addReadRoutes(
    app,
    type,
    store.problems,
    { schema: summarySchema, of: summaryOf },
    { schema: problemSchema, of: (problem, scope) => detailOf(store, problem, scope) },
  );
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/problems',
    permission: 'problem.read',
    tag: tagOf(type),
    summary: 'List the problems that a ticket is linked to',
    response: list(summarySchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no') ?? '');
      const { items } = await store.problems.list(scope, { 'incidents.no': record.no });
      return respond({ items: items.map((one) => summaryOf(one, scope)) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/problems',
    permission: 'problem.write',
    tag: tagOf(type),
    summary: 'Open a problem',
    description: 'If an open one was opened with the same title and tickets, it is returned instead.',
    body: bodies.open,
    response: problemSchema,
    statuses: { 201: 'The problem' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { title, owner, tickets } = await readBody();
      await requireStaff(store, scope, owner);
      const key = `manual/${bodyHash([title, tickets.toSorted()])}`;
      const head = { state: 'investigating', origin: 'manual', key, title, owner } as const;
      const problem = await store.problems.create(
        scope,
        newProblem(head, await findIncidents(store, scope, tickets), now()),
      );
      return respond(await detailOf(store, problem, scope), 201);
    },
  });
  addStepRoute(app, store, {
    name: 'edit',
    body: bodies.edit,
    summary: 'Change a problem’s title, owner, workaround or statement',
    async apply(old, body, scope) {
      await requireStaff(store, scope, body.owner);
      return withSafeStatement(scope, { ...old, ...body, title: body.title ?? old.title }, '/statement');
    },
  });
  addStepRoute(app, store, {
    name: 'accept',
    body: bodies.accept,
    summary: 'Take up a proposed problem',
    async apply(old, { owner = old.owner }, scope) {
      await requireStaff(store, scope, owner);
      return { ...old, state: 'investigating', owner };
    },
  });
  addStepRoute(app, store, {
    name: 'link',
    body: bodies.link,
    summary: 'Link incidents to a problem',
    apply: async (old, { tickets }, scope) =>
      withSafeStatement(
        scope,
        withIncidents(old, await findIncidents(store, scope, tickets), now()),
        '/tickets',
      ),
  });
  addStepRoute(app, store, {
    name: 'unlink',
    body: bodies.unlink,
    reason: 'always',
    summary: 'Unlink an incident that has another cause',
    apply(old, { ticket }) {
      const incidents = old.incidents.filter(({ no }) => no !== ticket);
      if (incidents.length === old.incidents.length)
        throw invalidField('/ticket', 'unknown', msg('problemRecord.notLinked', { no: old.no, ticket }));
      return { ...old, incidents, excluded: [...old.excluded, ticket] };
    },
  });
  addStepRoute(app, store, {
    name: 'note',
    body: bodies.note,
    summary: 'Add an entry to a problem’s timeline',
    apply: (old, { at, text }, { actor }) =>
      old.notes.some((one) => one.at === at && one.text === text)
        ? old
        : { ...old, notes: [...old.notes, { at, text, by: actor.id }] },
  });
  addStepRoute(app, store, {
    name: 'cause',
    body: bodies.cause,
    summary: 'Record a problem’s root cause, by five whys or by cause categories',
    apply(old, cause, { actor }) {
      const last = old.causes.at(-1);
      if (last && canonicalText(last) === canonicalText({ ...cause, at: last.at, by: last.by })) return old;
      return {
        ...old,
        state: 'investigating',
        causes: [...old.causes, { ...cause, at: now(), by: actor.id }],
      };
    },
  });
  addFollowUpRoutes(app, deps);
  addStepRoute(app, store, {
    name: 'resolve',
    body: bodies.resolve,
    summary: 'Resolve a problem, and start to observe whether its incidents stop',
    async apply(old, { observeDays }, scope) {
      const { no } = old;
      if (old.incidents.length === 0) throw missing('incident', msg('problemRecord.needsIncident', { no }));
      if (old.causes.length === 0) throw missing('cause', msg('problemRecord.needsCause', { no }));
      const all = await Promise.all(old.actions.map((one) => store.improvements.get(scope, one.no)));
      const actions = all.flatMap((one) => (one?.state === 'open' ? one.no : []));
      if (actions.length > 0) throw missing('openActions', msg('problemRecord.openActions', { actions }));
      if (!all.some((one) => one?.state === 'done'))
        throw missing('action', msg('problemRecord.needsAction', { no }));
      return { ...old, state: 'resolved', observation: { from: now(), until: now() + observeDays * dayMs } };
    },
  });
  addStepRoute(app, store, {
    name: 'close',
    body: bodies.reasoned,
    reason: 'always',
    summary: 'Close a problem whose check was inconclusive',
    apply(old, { reason }) {
      const { no, checks, observation } = old;
      if (observation && checks.at(-1)?.from !== observation.from) {
        const date = dateText(observation.until, defaultTimeZone);
        throw missing('check', msg('problemRecord.notChecked', { no, date }));
      }
      return { ...old, state: 'closed', observation: undefined, outcome: reason };
    },
  });
  addStepRoute(app, store, {
    name: 'dismiss',
    body: bodies.reasoned,
    reason: 'always',
    summary: 'Dismiss a problem. Its incidents are not proposed again',
    apply: (old, { reason }) => ({ ...old, state: 'dismissed', outcome: reason }),
  });
  addStepRoute(app, store, {
    name: 'reopen',
    body: bodies.reasoned,
    reason: 'always',
    summary: 'Reopen a problem',
    apply: (old) => ({ ...old, state: 'investigating', observation: undefined, outcome: undefined }),
  });
};
