import { progressOf } from '@perennial/domain/delivery/migration/progress/progress';
import type { HoldUp, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { answerLive } from '@perennial/feature-kit/http/answer-live';
import { route } from '@perennial/service-kit/route';
import { phaseCalendars } from '@perennial/store/contracts/calendar/of-phases';
import type { Routes } from '../../../api-deps.ts';
import { findRun, tag } from './find.ts';
import { migrationProgressSchema } from './responses/run.ts';

type Seen = MigrationRecord & { heldUp: HoldUp[] };

export const progressRoute: Routes = (app, { store, now, migrations }) => {
  const withHoldUps = async (record: MigrationRecord): Promise<Seen> => ({
    ...record,
    heldUp: (await migrations?.holdUps(record)) ?? [],
  });
  route(app, {
    method: 'get',
    path: '/v1/migrations/:no/progress',
    permission: 'migration.read',
    summary: 'Get a migration’s progress',
    description:
      'With `Accept: text/event-stream`, sends a `progress` event at each change and `end` when the migration ends.',
    tag,
    response: migrationProgressSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const record = await findRun(store, scope, c.req.param('no'));
      return answerLive(c, await withHoldUps(record), {
        read: async () => {
          const next = await store.migrations.get(scope, record.no);
          return next && withHoldUps(next);
        },
        schema: migrationProgressSchema,
        shown: async ({ heldUp, ...run }) => progressOf(run, now(), await phaseCalendars(store, run), heldUp),
        respond,
        stopping: migrations?.stopping,
      });
    },
  });
};
