import type { ReportIssue } from '@perennial/domain/delivery/migration/report/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { failRow } from '../../core/queue.ts';
import type { TicketRepository } from '../../desk/ticket/repository.ts';
import { jobOfRow } from '../../platform/job/row.ts';
import { setJobDue, syncJob } from '../../platform/job/write.ts';
import type { MigrationRepository } from '../migration/repository.ts';
import type { IssueTask } from './port.ts';
import type { IssueRow } from './row.ts';

type Deps = { migrations: Pick<MigrationRepository, 'get'>; tickets: Pick<TicketRepository, 'get'> };

const taskOf = ({ _id: id, state: _, dueAt: __, error: ___, ...row }: IssueRow): IssueTask => ({
  id,
  ...row,
});

export const migrationIssueRepository = ({ rows, transact }: StoreContext, { migrations, tickets }: Deps) => {
  const shown = async (scope: Scope, no: string): Promise<Pick<ReportIssue, 'title' | 'state'>> => {
    const found = await tickets.get(scope, no);
    return { title: found?.record.title ?? '', state: found?.record.state ?? '' };
  };
  return {
    /** Undefined if the issue is absent or its ticket is up to date. */
    async pending(id: string): Promise<IssueTask | undefined> {
      const row = await rows.migrationIssues.findOne({ _id: id, state: 'queued' });
      return row ? taskOf(row) : undefined;
    },
    /** Marks the ticket as up to date with this task. Later changes form a new task. */
    done: (task: IssueTask, ticket: string | undefined): Promise<void> =>
      transact(async (session) => {
        const _id = task.id;
        const row = await rows.migrationIssues.findOne({ _id }, { session });
        if (row?.time !== task.time) return;
        const { error: _, ...kept } = row;
        const { _id: __, ...next } = {
          ...kept,
          ...(ticket === undefined ? {} : { ticket }),
          // Stay queued if the issue changed while its ticket was being updated.
          state: row.gone === task.gone ? ('settled' as const) : ('queued' as const),
        };
        await rows.migrationIssues.replaceOne({ _id }, next, { session });
        await syncJob(rows, session, 'migration-issue', jobOfRow(row), next);
      }),
    async failed({ id, tenant }: IssueTask, error: string, retryAt: number): Promise<void> {
      await failRow(rows.migrationIssues, id, { error, retryAt, park: false });
      await setJobDue(rows, 'migration-issue', jobOfRow({ _id: id, tenant }), retryAt);
    },
    /**
     * A run's issues, including manually linked tickets. If a ticket is not open yet, `state` has the error.
     */
    async list(scope: Scope, no: string): Promise<ReportIssue[]> {
      const run = await migrations.get(scope, no);
      if (!run) return [];
      const found = await rows.migrationIssues.find({ tenant: run.tenant, no }).sort({ _id: 1 }).toArray();
      const own = found.map(async ({ issue, ticket, error, gone }): Promise<ReportIssue> => {
        const { kind, about, title } = issue;
        const head = { kind, about, open: !gone };
        if (ticket !== undefined) return { ...head, ticket, ...(await shown(scope, ticket)) };
        return { ...head, title, state: error ?? '' };
      });
      const linked = run.issues.map(
        async (ticket): Promise<ReportIssue> => ({
          ticket,
          kind: 'linked',
          about: '',
          open: run.outcome === undefined,
          ...(await shown(scope, ticket)),
        }),
      );
      return Promise.all([...own, ...linked]);
    },
  };
};

export type MigrationIssueRepository = ReturnType<typeof migrationIssueRepository>;
