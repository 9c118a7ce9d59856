import { concerns } from '@perennial/domain/contracts/concession/in-period';
import {
  type Concession,
  type ConcessionState,
  concessionSubject,
} from '@perennial/domain/contracts/concession/schema';
import { policies } from '@perennial/domain/platform/approval/policies';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { ApprovalDraft, RequestOptions } from '../../platform/approval/port.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { hasPast } from './has-past.ts';
import { prepare } from './kinds.ts';
import type { ConcessionDraft } from './port.ts';
import { concessionEntry } from './settle.ts';

export const concessionRepository = (store: StoreContext) => ({
  /** Returns the approval to request, and the write that stores the concession in that request's transaction. */
  async draftRequest(
    scope: Scope,
    draft: ConcessionDraft,
    author: Concession['requestedBy'],
  ): Promise<{ approval: ApprovalDraft; onCreated: RequestOptions['onCreated'] }> {
    const { customer, contract, about, statement, summary, cost, affects, title, reason, ...what } = draft;
    const { rows, now } = store;
    const { tenant, actor } = scope;
    const hash = hashOf(what);
    const approval: ApprovalDraft = {
      tenant,
      customer,
      subject: { type: concessionSubject, id: contract },
      // A gate has one open approval at most, so the same change is requested once.
      gate: `${what.kind}-${hash.slice(0, 10)}`,
      title,
      statement,
      summary,
      record: { type: what.kind, id: about, version: 1, hash },
      policy: policies.customer,
      author,
      openedAt: now(),
    };
    const onCreated: RequestOptions['onCreated'] = async (session, { no, openedAt }) => {
      const record: Concession = {
        approval: no,
        kind: what.kind,
        customer,
        contract,
        about,
        state: 'pending',
        statement,
        ...(cost && { cost }),
        affects,
        requestedBy: author,
        requestedAt: openedAt,
      };
      const _id = tenantKey(tenant, no);
      await rows.concessions.insertOne({ _id, tenant, customer, actor, what, record }, { session });
      await appendAudit(rows, session, [concessionEntry(scope, record, openedAt, reason)]);
    };
    return { approval, onCreated };
  },

  /** Whether the approval belongs to a concession whose subject has changed since the request. */
  async isStale(scope: Scope, approval: string): Promise<boolean> {
    const row = await store.rows.concessions.findOne({ _id: tenantKey(scope.tenant, approval) });
    if (row?.record.state !== 'pending') return row?.record.state === 'stale';
    return store.transact(async (session) => !(await prepare({ store, session, scope }, row.what)));
  },

  hasPast: hasPast(store),

  /** Oldest first. */
  async list(
    { tenant, customer, period }: Scope,
    { contract, state }: { contract: string; state?: ConcessionState },
  ): Promise<Concession[]> {
    const found = await store.rows.concessions
      .find({
        tenant,
        'record.contract': contract,
        ...(customer !== undefined && { customer }),
        ...(state && { 'record.state': state }),
      })
      .project<{ record: Concession }>({ record: 1 })
      .sort({ 'record.requestedAt': 1, '_id': 1 })
      .toArray();
    return found.map(({ record }) => record).filter((record) => !period || concerns(record, period));
  },
});
