import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { numberCursor, pageOf } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { amend } from './amend.ts';
import { openTickets } from './open-tickets.ts';
import type { Run, RunItem } from './port.ts';
import { runProgress } from './progress.ts';
import { headOf, type RunItemRow, type RunRow } from './row.ts';

const itemOf = ({ ticket, customer, contract, clocks, state, error, note }: RunItemRow): RunItem => ({
  ticket,
  customer,
  contract,
  clocks,
  state: state === 'done' ? 'done' : state === 'parked' ? 'failed' : 'planned',
  ...(error === undefined || state === 'done' ? {} : { error }),
  ...(note === undefined ? {} : { note }),
});

const isVisible = (scope: Scope, run: RunRow): boolean =>
  (scope.customer === undefined || run.contracts.some((c) => c.customer === scope.customer)) &&
  isWithinPeriod(scope, run.createdAt);

const ownOf = ({ customer }: Scope) => (customer === undefined ? {} : { customer });

export const runRepository = (store: StoreContext) => {
  const { rows } = store;
  const countOf = async (scope: Scope, run: RunRow): Promise<Run> => {
    const counts = await rows.runItems
      .aggregate<{ _id: RunItemRow['state']; count: number }>([
        { $match: { tenant: scope.tenant, run: run.id, ...ownOf(scope) } },
        { $group: { _id: '$state', count: { $sum: 1 } } },
        { $sort: { _id: 1 } },
      ])
      .toArray();
    const of = (state: RunItemRow['state']): number => counts.find((c) => c._id === state)?.count ?? 0;
    const state = run.state === 'done' ? 'done' : run.startedAt === undefined ? 'waiting' : 'running';
    return {
      ...headOf(run),
      contracts: run.contracts.filter((c) => scope.customer === undefined || c.customer === scope.customer),
      state,
      total: counts.reduce((sum, c) => sum + c.count, 0),
      done: of('done'),
      failed: of('parked'),
    };
  };
  return {
    /**
     * All or nothing, with its audit events; false when somebody else has made one of the versions meanwhile.
     * @throws DomainError `request.invalid` at `/reason` where something that is there changes and no reason is given.
     */
    amend: amend(store),
    ...runProgress(store),
    /** The open tickets under these contracts, whatever the version. */
    openTickets: openTickets(store),
    /** Undefined when absent or when it concerns none of the customer's contracts. */
    async get(scope: Scope, id: string): Promise<Run | undefined> {
      const row = await rows.runs.findOne({ _id: tenantKey(scope.tenant, id) });
      return row && isVisible(scope, row) ? countOf(scope, row) : undefined;
    },
    /** The last run of a contract or calendar, by `contract/{id}` or `calendar/{id}`. */
    async latest(scope: Scope, subject: string): Promise<Run | undefined> {
      const [row] = await rows.runs
        .find({ tenant: scope.tenant, subjects: subject })
        .sort({ createdAt: -1, _id: -1 })
        .limit(1)
        .toArray();
      return row && isVisible(scope, row) ? countOf(scope, row) : undefined;
    },
    /** In the order they are done; `limit` counts tickets, without one all. */
    async items(
      scope: Scope,
      run: string,
      page?: { limit: number; cursor?: string },
    ): Promise<Page<RunItem>> {
      const after = numberCursor(page?.cursor) ?? -1;
      const found = rows.runItems
        .find({ tenant: scope.tenant, run, ...ownOf(scope), rank: { $gt: after } })
        .sort({ rank: 1, _id: 1 });
      const limit = page?.limit;
      const items = await (limit === undefined ? found : found.limit(limit + 1)).toArray();
      return pageOf(items, limit ?? items.length, itemOf, (row) => row.rank);
    },
  };
};
