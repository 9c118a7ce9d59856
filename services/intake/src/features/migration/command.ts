/** One POST per command: the body is checked here, whether it is legal is the workflow's to say. */

import { DomainError } from '@perennial/domain/errors';
import {
  type MigrationCommand,
  type MigrationCommandBodies,
  type MigrationCommandName,
  type MigrationEnvelope,
  migrationCommands,
} from '@perennial/domain/migration/run/commands/rules';
import {
  migrationBodies,
  type PostedMigrationCommand,
} from '@perennial/domain/migration/run/commands/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { readBody } from '@perennial/service-kit/body';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Store } from '@perennial/store/ports';
import type { Routes } from '../../deps.ts';
import { toResponse } from '../../http/to-response.ts';
import { findRun, requireOpen, tag } from './find.ts';
import { giveMigration } from './give.ts';
import { keyed } from './keyed.ts';
import { requireWindow } from './require-window.ts';
import { migrationSchema } from './responses/run.ts';
import { runView } from './view.ts';

const summaries: Record<PostedMigrationCommand, string> = {
  'start': 'Begin a run that was opened',
  'pause': 'Begin no new chunk and no new step; clocks stand still',
  'resume': 'Go on',
  'throttle': 'Limit lanes or rows a second of the copy under way, or go on as planned; holds within seconds',
  'abort': 'Before the flip: undo everything done so far and end',
  'retry': 'Take up again what failed or is parked: one table, or whatever stands in the way',
  'cutover': 'Begin the countdown to the cut-over; every item of the checklist is confirmed by its id',
  'rollback': 'After the flip: go back to the source, with what was written since',
  'finish-hypercare': 'End the run well',
  'add-issue': 'Note a ticket that belongs to the run',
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
  const message = `there is no ticket ${body.ticket}`;
  throw new DomainError('request.invalid', message, {
    errors: [{ path: '/ticket', code: 'unknown', message }],
  });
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
      statuses: { 200: 'The run', 409: 'Not possible now; `errors[0].code` says why' },
      response: migrationSchema,
      handle: async (c) => {
        const { scope, receivedAt } = c.var;
        const record = await findRun(store, scope, c.req.param('no'));
        const key = idempotencyKey(c);
        const body = await readBody(c, schema);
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
        return c.json(toResponse(migrationSchema, runView(after, urls, scope)));
      },
    });
  };

const isPosted = (name: MigrationCommandName): name is PostedMigrationCommand =>
  Object.hasOwn(migrationBodies, name);
export const postedMigrationCommands: readonly PostedMigrationCommand[] = migrationCommands.filter(isPosted);

export const commandRoutes: Routes = (app, deps) => {
  for (const name of postedMigrationCommands) commandRoute(name)(app, deps);
};
