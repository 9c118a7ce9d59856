/** The write routes that remote sessions and visits share: add one to a ticket, and take a step. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import { personalKeyOf } from '@perennial/domain/platform/access/personal';
import type { Procedure } from '@perennial/domain/platform/access/rules';
import type { Change } from '@perennial/domain/platform/audit/rules';
import type { RecordType } from '@perennial/domain/platform/record/define';
import type { Scope } from '@perennial/domain/scope/rules';
import { findRecord } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import type { App } from '@perennial/service-kit/app';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import type { Context } from 'hono';
import type { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { findTicket } from '../../../desk/ticket/api/index.ts';
import { findPerson } from '../../../platform/people/actions/name-of.ts';
import type { Store } from '../../../store.ts';
import type { Bodies } from '../model.ts';
import { type Outcome, type StepContext, type Steps, takeStep, withOutcome } from '../rules/step.ts';
import { type FieldWork, maxPerTicket } from '../rules.ts';
import { contextOf, requireStaff } from './context.ts';
import { sendCommands } from './send-commands.ts';

export const tag = 'Field support';

type Work = FieldWork & { state: string };

export type Kind<R extends Work> = {
  type: RecordType<R>;
  records: RecordRepository<R>;
  /** The letter in its ids. */
  letter: string;
  response: z.ZodType;
  view: (store: Store, scope: Scope, record: R) => Promise<object>;
};

/** Identifies a request and its repeats. Without an Idempotency-Key, nothing is a repeat. */
const requestOf = (c: Context, body: unknown): string =>
  bodyHash([c.req.path, idempotencyKey(c) ?? crypto.randomUUID(), body]).slice(0, 32);

const rememberedRequests = 100;

const requireOpen = ({ no, state }: TicketRecord): void => {
  if (isEnded(state)) throw new DomainError('ticket.illegalTransition', msg('fieldWork.ticketEnded', { no }));
};

const engineerIn = async (store: Store, scope: Scope, body: unknown): Promise<string | undefined> => {
  const { engineer } = Object(body);
  if (typeof engineer !== 'string') return undefined;
  await requireStaff(store, scope, engineer);
  return engineer;
};

type Opening<R, Body extends z.ZodType> = {
  summary: string;
  body: Body;
  open: (id: string, body: z.output<Body>, context: StepContext) => Outcome<R>;
  /** Throws if the ticket's other records of this kind rule out a new one. */
  check?: (others: R[]) => void;
};

export const addOpenRoute = <R extends Work, Body extends z.ZodType>(
  app: App,
  deps: IntakeDeps,
  { type, records, letter, response, view }: Kind<R>,
  { summary, body: schema, open, check }: Opening<R, Body>,
): void => {
  const { store } = deps;
  const add = async (
    scope: Scope,
    ticket: TicketRecord,
    body: z.output<Body>,
    request: string,
  ): Promise<R> => {
    const { no, customer, site } = ticket;
    const { items } = await records.list(scope, { ticket: no });
    const repeated = items.find(({ requests }) => requests.includes(request));
    if (repeated) return repeated;
    requireOpen(ticket);
    check?.(items);
    if (items.length >= maxPerTicket)
      throw new DomainError('record.illegalTransition', msg('fieldWork.tooMany', { max: maxPerTicket }));
    const engineer = (await engineerIn(store, scope, body)) ?? scope.actor.id;
    const context = await contextOf(store, scope, ticket, engineer, deps.now());
    // Two requests at once compute the same id, and only one of them creates the record.
    const id = `${no}-${letter}${items.length + 1}`;
    const blank = {
      id,
      ticket: no,
      customer,
      site,
      openedAt: context.now,
      rev: 0,
      requests: [request],
      outbox: [],
    };
    const record = await records.create(
      scope,
      withOutcome(blank as unknown as R, open(id, body, context), context),
    );
    if (record.requests.includes(request)) return record;
    throw new DomainError('record.illegalTransition', msg('fieldWork.addedMeanwhile', { id }));
  };
  route(app, {
    method: 'post',
    path: `/v1/tickets/:no/${type.path}`,
    permission: 'field-work.write',
    summary,
    tag,
    keyed: true,
    body: schema,
    response,
    statuses: { 201: 'Created' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { record: ticket } = await findTicket(store, scope, c.req.param('no') ?? '');
      const body = await readBody();
      const record = await add(scope, ticket, body, requestOf(c, body));
      return respond(await view(store, scope, await sendCommands(deps, records, record)), 201);
    },
  });
};

/**
 * `byCustomer` steps are taken by a customer's user, and the others by staff. `personal` ones need that user's own
 * sign-in or an authorised key. `begins` needs an open ticket.
 */
export type StepRoute = { summary: string; byCustomer?: true; personal?: true; begins?: true };

export const addStepRoutes = <R extends Work, Schemas extends Record<string, z.ZodType>>(
  app: App,
  deps: IntakeDeps,
  { type, records, response, view }: Kind<R>,
  { bodies, steps }: { bodies: Schemas; steps: Steps<R, Bodies<Schemas>> },
  routes: Record<keyof Schemas, StepRoute>,
): void => {
  const { store } = deps;
  const addOne = <N extends keyof Schemas & string>(name: N): void => {
    const { summary, byCustomer, personal, begins } = routes[name];
    const permission: Procedure = byCustomer ? 'field-work.confirm' : 'field-work.write';
    const schema: Schemas[N] = bodies[name];
    route(app, {
      method: 'post',
      path: `/v1/${type.path}/:id/${name}`,
      ...(['reassign', 'revise'].includes(name) && { record: `${type.name}/:id` }),
      permission,
      summary,
      tag,
      keyed: true,
      body: schema,
      response,
      handle: async (c, { readBody, respond }) => {
        const { scope } = c.var;
        const found = await findRecord(records, scope, c.req.param('id') ?? '');
        if (byCustomer && !(await findPerson(store, scope, scope.actor.id)))
          throw new DomainError('auth.forbidden', msg('fieldWork.personRequired'));
        const body = await readBody();
        const request = requestOf(c, body);
        const { record: ticket } = await findTicket(store, scope, found.ticket);
        const engineer = (await engineerIn(store, scope, body)) ?? found.engineer;
        const key = personal && personalKeyOf(scope);
        const context = { ...(await contextOf(store, scope, ticket, engineer, deps.now())), key };
        const record = await records.update(scope, found.id, (old) => {
          if (old.requests.includes(request)) return undefined;
          if (begins) requireOpen(ticket);
          const { reason, ...outcome } = takeStep(steps, name, old, body, context);
          const requests = [...old.requests, request].slice(-rememberedRequests);
          return {
            record: withOutcome({ ...old, requests }, outcome, context),
            action: name,
            changes: changesOf(old, outcome.set),
            ...(reason !== undefined && { reason }),
          };
        });
        return respond(await view(store, scope, await sendCommands(deps, records, record ?? found)));
      },
    });
  };
  for (const name of Object.keys(bodies)) addOne(name);
};

/** The audit trail keeps every version of a report, but only the hash of a signature's drawing. */
const changesOf = (old: object, set: object): Change[] =>
  Object.entries(set).map(([name, value]) => ({
    path: `/${name}`,
    old: Reflect.get(old, name) ?? null,
    new: value.strokes ? { ...value, strokes: bodyHash(value.strokes) } : value,
  }));
