import { isPeriod } from '@perennial/domain/contracts/attainment/period';
import {
  type CreditCommandName,
  creditCommands,
  creditStates,
} from '@perennial/domain/contracts/credit/rules';
import { transition } from '@perennial/domain/contracts/credit/transition';
import { registerId } from '@perennial/domain/customers/register/schema';
import { type DomainError, notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { personalKeyOf } from '@perennial/domain/platform/access/personal';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { creditRefusal } from '@perennial/store/contracts/credit/decide';
import type { CreditRecord } from '@perennial/store/contracts/credit/port';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { creditConcession } from '../concession/actions/credit.ts';
import { requestConcession } from '../concession/actions/request.ts';
import { type MailDeps, notifyOfCredit, notifyOfDispute } from './actions/notify.ts';
import { creditBodies } from './api/body.ts';
import { creditDetailSchema, creditSchema } from './api/responses.ts';
import { creditDetail, creditView, procedureOf } from './api/view.ts';

const moreStatuses = (command: string): Record<number, string> =>
  command === 'waive' || command === 'choose'
    ? { 202: 'Unchanged until the customer’s owner signs `approval`' }
    : {};

const tag = 'Credits';

const query = z.strictObject({
  contract: registerId.optional(),
  period: z.string().refine(isPeriod, rule('input.period')).optional(),
  state: z
    .string()
    .transform((text) => text.split(','))
    .pipe(z.array(z.enum(creditStates)).min(1))
    .optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(400).optional(),
});

const absent = (id: string): DomainError => notFound(msg('credit.notFound', { id }));

const readRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/credits',
    permission: 'credit.read',
    summary: 'List service credits, latest deadline first',
    description: 'Periods use the contract’s time zone.',
    tag,
    query,
    response: page(creditSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { items, nextCursor } = await store.credits.list(scope, readQuery());
      return respond({
        items: items.map((record) => creditView(record, scope)),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/credits/:id',
    permission: 'credit.read',
    summary: 'Get a credit with its evidence and history',
    tag,
    response: creditDetailSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      const record = await store.credits.get(scope, id);
      if (!record) throw absent(id);
      return respond(creditDetail(record, scope));
    },
  });
};

const summaries: Record<CreditCommandName, string> = {
  'agree': 'Agree to a proposed or disputed credit',
  'apply': 'Apply an agreed credit to an invoice or to the next fee',
  'waive': 'Ask the customer’s owner to waive a credit',
  'dispute': 'Dispute a credit',
  'propose-again': 'Recalculate a disputed credit',
  'end-dispute': 'End the customer’s dispute, as the customer',
  'choose': 'Choose a higher service level instead of money, if the clause offers it',
  'reverse': 'Record the reversal of an agreed credit whose breach was withdrawn',
};

/** A customer's signed-in user chooses the alternative without a signature. API keys are issued by the vendor. */
const needsSignature = (name: CreditCommandName, { actor, key }: Scope): boolean =>
  name === 'waive' || (name === 'choose' && (actor.kind !== 'customer' || key !== undefined));

const announce = async (
  deps: MailDeps,
  scope: Scope,
  record: CreditRecord,
  name: CreditCommandName,
): Promise<void> => {
  if (name === 'dispute' && scope.customer !== undefined) await notifyOfDispute(deps, scope, record);
  if (name === 'agree' || name === 'apply') await notifyOfCredit(deps, scope, record);
};

const commandRoute =
  (name: CreditCommandName): Routes =>
  (app, { store, now, urls }) => {
    route(app, {
      method: 'post',
      path: `/v1/credits/:id/${name}`,
      permission: procedureOf[name],
      summary: `${summaries[name]}`,
      description: 'An Idempotency-Key makes a retry safe, unless the command was refused.',
      tag,
      body: creditBodies[name],
      keyed: true,
      statuses: {
        200: 'The credit',
        ...moreStatuses(name),
        409: 'Not allowed in the current state. `allowed` lists the available commands',
      },
      response: creditDetailSchema,
      handle: async (c, { readBody, respond }) => {
        const { scope } = c.var;
        const id = c.req.param('id');
        const found = await store.credits.get(scope, id);
        if (!found) throw absent(id);
        const key = idempotencyKey(c);
        const command = await readBody();
        if (name === 'end-dispute') personalKeyOf(scope);
        const request =
          key === undefined ? undefined : { key: `${name}:${key}`, bodyHash: bodyHash(command) };
        if (needsSignature(name, scope)) {
          const outcome = transition(found.credit, command, scope.actor, c.var.receivedAt);
          if ('refused' in outcome) throw creditRefusal(outcome.refused, found.credit, command);
          if (request)
            await store.tickets.claimKey(scope, `credit/${id}/${request.key}`, request.bodyHash, id);
          const approval = await requestConcession({ store }, scope, creditConcession(found, command));
          return respond({ ...creditDetail(found, scope), approval }, 202);
        }
        const record = await store.credits.decide(scope, id, command, request);
        if (!record) throw absent(id);
        await announce({ store, now, consoleUrl: urls.console }, scope, record, name);
        return respond(creditDetail(record, scope));
      },
    });
  };

export const routes: Routes = (app, deps) => {
  readRoutes(app, deps);
  for (const name of creditCommands) commandRoute(name)(app, deps);
};
