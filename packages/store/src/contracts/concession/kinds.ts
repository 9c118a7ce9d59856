/** How each kind of concession is checked and applied. */

import { allowedFor } from '@perennial/domain/contracts/credit/transition';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { knownContracts } from '../../desk/ticket/known-contracts.ts';
import { writeAmendment } from '../../platform/run/amend.ts';
import { startOf } from '../contract/effective.ts';
import { newestContract } from '../contract/write.ts';
import { writeDecision } from '../credit/decide.ts';
import { applyRecalculation } from '../recalculation/apply.ts';
import type { ConcessionChange, ConcessionChanges } from './port.ts';

/** `scope` is the requester's, with the approval's number as its request id. */
type Context = { store: StoreContext; session: Session; scope: Scope };

/** Reads only. Returns the function that applies the change, or undefined if the change is stale. */
type Prepare<Change> = (context: Context, change: Change) => Promise<(() => Promise<unknown>) | undefined>;

const kinds: { [K in keyof ConcessionChanges]: Prepare<ConcessionChanges[K]> } = {
  async amendment({ store, session, scope }, { reason, withdraws, later = [], ...next }) {
    const { id, customer, version, timeZone } = next.contract;
    const { effectiveFrom = Math.max(store.now(), startOf(next.contract)) } = next;
    const newest = await newestContract(store.rows, session, scope.tenant, id);
    const isOvertaken = later.some((one) => one.effectiveFrom <= effectiveFrom);
    if (newest?.version !== version - 1 || isOvertaken) return undefined;
    return () =>
      writeAmendment(store, session, scope, {
        contracts: [{ ...next, effectiveFrom }, ...later],
        reason,
        run: {
          id: `run-${hashOf(scope.requestId).slice(0, 12)}`,
          reason: 'contract-changed',
          source: `contract/${id}`,
          contracts: [next, ...later].map(({ contract }) => ({ id, customer, version: contract.version })),
          timeZone,
          effectiveFrom,
          withdraws,
          items: [],
        },
      });
  },

  async credit({ store, session, scope }, { id, command, state, amount }) {
    const row = await store.rows.credits.findOne({ _id: tenantKey(scope.tenant, id) }, { session });
    if (row?.credit.state !== state || row.credit.amount !== amount) return undefined;
    if (!allowedFor(row.credit).includes(command.name)) return undefined;
    return () => writeDecision(store, session, scope, knownContracts(store), row, command);
  },

  async recalculation({ store, session, scope }, { id }) {
    const row = await store.rows.recalculations.findOne({ _id: `${scope.tenant}/${id}` }, { session });
    if (!row || row.record.signedAt !== undefined) return undefined;
    return () => applyRecalculation(store, session, scope, row);
  },
};

export const prepare = <K extends keyof ConcessionChanges>(
  context: Context,
  { kind, change }: ConcessionChange<K>,
): ReturnType<Prepare<unknown>> => kinds[kind](context, change);
