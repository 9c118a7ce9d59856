import { refusalOfStep, stepsFrom } from '@perennial/domain/delivery/change/machine';
import { type ChangeRecord, type ChangeStep, changeRefusals } from '@perennial/domain/delivery/change/rules';
import { DomainError } from '@perennial/domain/errors';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { requestKeyExpiry } from '../../core/expiry.ts';
import type { Page } from '../../core/page.ts';
import { atOwnSites, reach } from '../../core/reach.ts';
import { positionFilter, readPage } from '../../core/read-page.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { numberAllocator } from '../../desk/ticket/number.ts';
import { requestKey } from '../../desk/ticket/open.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import { insertChange } from './insert.ts';
import type { ChangeFilter, ChangeOpened, ChangeOpening } from './port.ts';
import { rowOf } from './row.ts';
import { writeStep } from './write-step.ts';

export const changeRepository = (store: StoreContext) => {
  const { rows, transact, now } = store;
  const draw = numberAllocator(store, 'change');
  const nextNumber = async (tenant: string): Promise<string> => `C-${await draw(tenant)}`;
  return {
    /** For an entry that is written with something else, as an upgrade; gaps are allowed. */
    nextNumber,
    /** Record, event and request key in one transaction; its number is `C-1001` and up. */
    async open(scope: Scope, { content, author, openedAt, request }: ChangeOpening): Promise<ChangeOpened> {
      const { tenant } = scope;
      const no = await nextNumber(tenant);
      const stamps = { openedAt, updatedAt: openedAt, rev: 1 };
      const record: ChangeRecord = { ...content, tenant, no, state: 'open', author, checks: [], ...stamps };
      return transact(async (session) => {
        const key = request && requestKey(scope, `change:${request.key}`);
        const first = key === undefined ? null : await rows.requests.findOne({ _id: key }, { session });
        if (first && first.bodyHash !== request?.bodyHash) return { kind: 'conflict' };
        const known =
          first && (await rows.changeRecords.findOne({ _id: tenantKey(tenant, first.no) }, { session }));
        if (known) return { kind: 'repeated', record: known.record };
        await insertChange(rows, session, scope, record);
        if (key !== undefined && request) {
          const at = now();
          const { bodyHash } = request;
          const claimed = { _id: key, bodyHash, no, createdAt: at, expiresAt: requestKeyExpiry(at) };
          await rows.requests.insertOne(claimed, { session });
        }
        return { kind: 'created', record };
      });
    },
    /**
     * Takes a step under an id of the caller's; the same id again changes nothing. A change that ends after it was carried out
     * is what tickets of its sites show as their last change. Undefined when absent or outside the scope.
     * @throws DomainError `change.refused` with the rule and the steps that are possible
     */
    step: (
      scope: Scope,
      no: string,
      step: ChangeStep,
      { id, at, reason }: { id: string; at: number; reason?: string | undefined },
    ): Promise<ChangeRecord | undefined> =>
      transact(async (session) => {
        const row = await rows.changeRecords.findOne({ _id: tenantKey(scope.tenant, no) }, { session });
        if (!row || (scope.customer !== undefined && row.customer !== scope.customer)) return undefined;
        if (row.steps.includes(id)) return row.record;
        const refusal = refusalOfStep(row.record, step, scope.actor.id);
        if (refusal)
          throw new DomainError(
            'change.refused',
            msg('change.refused', { no, state: row.state, cause: changeRefusals[refusal] }),
            {
              errors: [{ path: '', code: refusal, ...changeRefusals[refusal] }],
              allowed: stepsFrom(row.record.state),
            },
          );
        return (await writeStep(rows, session, scope, row, { step, id, at, reason })).record;
      }),
    /** Undefined when absent or outside the scope. */
    async get(scope: Scope, no: string): Promise<ChangeRecord | undefined> {
      const { tenant, customer } = scope;
      const row = await rows.changeRecords.findOne({
        _id: tenantKey(tenant, no),
        ...atOwnSites(scope, 'record.sites'),
      });
      const own = row && (customer === undefined || row.customer === customer);
      return own && isWithinPeriod(scope, row.record.openedAt) ? row.record : undefined;
    },
    /** Of every vendor: ended some time ago, and nobody has said yet what came of it. */
    async toAssess(at: number, limit: number): Promise<ChangeRecord[]> {
      const found = await rows.changeRecords
        .find({ remindAt: { $lte: at } })
        .sort({ remindAt: 1, _id: 1 })
        .limit(limit)
        .toArray();
      return found.map(({ record }) => record);
    },
    /** The letters that ask, and that they do, in one transaction; nothing where the record has changed since. */
    reminded: (of: ChangeRecord, letters: Delivery[]): Promise<void> =>
      transact(async (session) => {
        const { tenant, no, customer } = of;
        const row = await rows.changeRecords.findOne({ _id: tenantKey(tenant, no) }, { session });
        const { effectiveness } = row?.record ?? {};
        if (!row || !effectiveness || row.record.rev !== of.rev) return;
        await queueDeliveries(rows, session, letters);
        const at = now();
        const rev = of.rev + 1;
        const record = { ...row.record, effectiveness: { ...effectiveness, remindedAt: at }, rev };
        await rows.changeRecords.replaceOne({ _id: row._id }, rowOf(record, row), { session });
        const noted = { type: 'change', id: no, customer, action: 'change.reminded', at, rev, record };
        await appendAudit(rows, session, [entryOf({ tenant, actor: systemActor, requestId: no }, noted)]);
      }),
    /** Newest first. */
    async list(
      scope: Scope,
      { state, kind, customer, model, limit, cursor }: ChangeFilter,
    ): Promise<Page<ChangeRecord>> {
      const own = reach(scope, 'change.read');
      if (!own || (customer !== undefined && (own.customer ?? customer) !== customer)) return { items: [] };
      return readPage(rows.changeRecords, {
        filter: {
          ...own,
          ...atOwnSites(scope, 'record.sites'),
          ...(state === undefined ? {} : { state }),
          ...(kind === undefined ? {} : { kind }),
          ...(customer === undefined ? {} : { customer }),
          ...(model === undefined ? {} : { 'record.model': model }),
          ...positionFilter(scope, cursor, '$lt'),
        },
        sort: { position: -1, _id: -1 },
        limit,
        item: (row) => row.record,
        cursorKey: (row) => row.position,
      });
    },
  };
};

export type ChangeRepository = ReturnType<typeof changeRepository>;
