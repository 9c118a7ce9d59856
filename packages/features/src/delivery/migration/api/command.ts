/** One POST per command: the body is checked here, whether it is legal is the workflow's to say. */

import {
  type MigrationCommand,
  type MigrationCommandBodies,
  type MigrationCommandName,
  type MigrationEnvelope,
  migrationCommands,
} from '@perennial/domain/delivery/migration/run/commands/rules';
import {
  migrationBodies,
  type PostedMigrationCommand,
} from '@perennial/domain/delivery/migration/run/commands/schema';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { findRun, requireOpen, tag } from './find.ts';
import { giveMigration } from './give.ts';
import { keyed } from './keyed.ts';
import { requireWindow } from './require-window.ts';
import { migrationSchema } from './responses/run.ts';
import { runView } from './view.ts';

const summaries: Record<PostedMigrationCommand, string> = {
  'start': 'Start a migration',
  'pause': 'Pause a migration and its clocks. Running chunks and steps finish',
  'resume': 'Resume a paused migration',
  'throttle': 'Limit the running copy’s workers or rows per second, or remove the limit',
  'abort': 'Abort a migration before the switchover, undoing its changes',
  'retry': 'Retry one failed table, or all blocked steps',
  'cutover': 'Start the cutover countdown, confirming each checklist item by its id',
  'rollback': 'Switch back to the source, with the rows written since the cutover',
  'request-sign-off': 'Ask the customer to sign the reconciliation of a trial load',
  'finish-hypercare': 'End hypercare and close the migration',
  'add-issue': 'Link a ticket to a migration',
};

/** Pairs a command's name with its own body; TypeScript cannot follow the pair through a union by itself. */
export const envelopeOf = <N extends MigrationCommandName>(
  name: N,
  head: Omit<MigrationEnvelope, 'name' | 'body'>,
  body: MigrationCommandBodies[N],
): MigrationCommand => ({ ...head, name, body }) as MigrationCommand;

/** What a run would take on trust. */
const checkTicket = async (store: Store, scope: Scope, body: object): Promise<void> => {
  if (!('ticket' in body) || typeof body.ticket !== 'string') return;
  if (await store.tickets.get(scope, body.ticket)) return;
  const message = msg('ticket.notFound', { no: body.ticket });
  throw invalidField('/ticket', 'unknown', message);
};

const commandRoute =
  (name: PostedMigrationCommand): Routes =>
  (app, deps) => {
    const { store, urls } = deps;
    const schema = migrationBodies[name];
    route(app, {
      method: 'post',
      path: `/v1/migrations/:no/${name}`,
      permission: 'migration.operate',
      summary: summaries[name],
      tag,
      body: schema,
      keyed: true,
      statuses: { 200: 'The migration', 409: 'Not allowed in the current state. `errors[0].code` says why' },
      response: migrationSchema,
      handle: async (c, { readBody, respond }) => {
        const { scope, receivedAt } = c.var;
        const record = await findRun(store, scope, c.req.param('no'));
        const key = idempotencyKey(c);
        const body = await readBody();
        requireOpen(record);
        await checkTicket(store, scope, body);
        const { actor, requestId } = scope;
        const after = await keyed(store, scope, record, { name, key, body }, async (id) => {
          if (name === 'cutover') await requireWindow(store, scope, record, receivedAt);
          return giveMigration(
            deps,
            scope,
            record,
            envelopeOf(name, { id, actor, receivedAt, requestId }, body),
          );
        });
        return respond(runView(after, urls, scope));
      },
    });
  };

const isPosted = (name: MigrationCommandName): name is PostedMigrationCommand =>
  Object.hasOwn(migrationBodies, name);
export const postedMigrationCommands: readonly PostedMigrationCommand[] = migrationCommands.filter(isPosted);

export const commandRoutes: Routes = (app, deps) => {
  for (const name of postedMigrationCommands) commandRoute(name)(app, deps);
};
