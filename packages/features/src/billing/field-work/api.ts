/** Remote sessions and on-site visits. */

import { DomainError } from '@perennial/domain/errors';
import { findRecord } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import type { App } from '@perennial/service-kit/app';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../api-deps.ts';
import { addPriceRoutes } from '../statement/api/index.ts';
import { sessionSchema, sessionView, visitSchema, visitView } from './api/responses.ts';
import { addOpenRoute, addStepRoutes, type Kind, tag } from './api/write.ts';
import { dispatchVisit, requestSession, sessionBodies, visitBodies } from './model.ts';
import { remoteSession, visit } from './records.ts';
import { request, sessionSteps } from './rules/session-steps.ts';
import { dispatch, visitSteps } from './rules/visit-steps.ts';
import { type FieldWork, sessionStates, visitStates } from './rules.ts';

const addReadRoutes = <R extends FieldWork & { state: string }>(
  app: App,
  { store }: IntakeDeps,
  { type, records, response, view }: Kind<R>,
  states: readonly string[],
): void => {
  const { singular, plural } = type.labels.en;
  const shared = { method: 'get', permission: 'field-work.read', tag } as const;
  const query = z.strictObject({
    ticket: z.string().max(40).optional(),
    state: z.enum(states).optional(),
    engineer: z.string().max(100).optional(),
    limit: z.coerce.number().int().min(1).max(200).default(50),
    cursor: z.string().max(4_000).optional(),
  });
  route(app, {
    ...shared,
    path: `/v1/${type.path}`,
    summary: `List ${plural.toLowerCase()}, newest first`,
    query,
    response: page(response),
    handle: async (c, { readQuery, respond }) => {
      const { items, nextCursor } = await records.list(c.var.scope, readQuery());
      return respond({
        items: await Promise.all(items.map((one) => view(store, c.var.scope, one))),
        nextCursor,
      });
    },
  });
  route(app, {
    ...shared,
    path: `/v1/${type.path}/:id`,
    record: `${type.name}/:id`,
    summary: `Get one ${singular.toLowerCase()}`,
    response,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      return respond(await view(store, scope, await findRecord(records, scope, c.req.param('id') ?? '')));
    },
  });
};

const sessionRoutes: Routes = (app, deps) => {
  const records = deps.store.remoteSessions;
  const kind = { type: remoteSession, records, letter: 'R', response: sessionSchema, view: sessionView };
  addReadRoutes(app, deps, kind, sessionStates);
  addOpenRoute(app, deps, kind, {
    summary: 'Ask the customer for a remote session',
    body: requestSession,
    open: request,
  });
  addStepRoutes(
    app,
    deps,
    kind,
    { bodies: sessionBodies, steps: sessionSteps },
    {
      'consent': {
        summary: 'Consent to a remote session as the customer',
        byCustomer: true,
        personal: true,
        begins: true,
      },
      'decline': { summary: 'Decline a remote session, or withdraw consent', byCustomer: true },
      'record-consent': {
        summary: 'Record a consent that the customer gave outside the portal',
        begins: true,
      },
      'start': { summary: 'Start a remote session', begins: true },
      'end': { summary: 'End a remote session, and log its time on the ticket' },
      'cancel': { summary: 'Cancel a remote session that has not started' },
    },
  );
};

const visitRoutes: Routes = (app, deps) => {
  addPriceRoutes(app, deps, {
    type: visit,
    records: deps.store.visits,
    workOf: ({ id, purpose, customer, site, report }) => report && { no: id, title: purpose, customer, site },
    release: (session, scope, { ticket, id }) => deps.store.draws.excludePriced(session, scope, ticket, id),
  });
  const kind = {
    type: visit,
    records: deps.store.visits,
    letter: 'V',
    response: visitSchema,
    view: visitView,
  };
  addReadRoutes(app, deps, kind, visitStates);
  addOpenRoute(app, deps, kind, {
    summary: 'Dispatch an engineer, and start the contract’s arrival clock',
    body: dispatchVisit,
    open: dispatch,
    // A ticket has one arrival clock.
    check: (others) => {
      const id = others.find(({ state }) => state === 'dispatched')?.id;
      if (id) throw new DomainError('record.illegalTransition', msg('fieldWork.alreadyDispatched', { id }));
    },
  });
  addStepRoutes(
    app,
    deps,
    kind,
    { bodies: visitBodies, steps: visitSteps },
    {
      'reassign': { summary: 'Change a visit’s engineer or planned time' },
      'check-in': { summary: 'Check in at the site, and stop the arrival clock' },
      'checklist': { summary: 'Record the result of one checklist item' },
      'check-out': { summary: 'Check out with a report, and log the time on the ticket' },
      'revise': { summary: 'Revise the text of a report that is not signed yet' },
      'sign': { summary: 'Sign a visit’s report as the customer', byCustomer: true, personal: true },
      'sign-on-site': { summary: 'Record the signature that the customer draws on the engineer’s device' },
      'dispute': { summary: 'Object to a visit’s report as the customer', byCustomer: true },
      'cancel': { summary: 'Cancel a visit before check-in' },
    },
  );
};

export const routes: Routes[] = [sessionRoutes, visitRoutes];
