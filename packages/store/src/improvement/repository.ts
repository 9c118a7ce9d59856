import { isToRemind } from '@perennial/domain/improvement/overdue';
import type { Improvement } from '@perennial/domain/improvement/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { appendAudit } from '../audit/append.ts';
import { entryOf, type Noted } from '../audit/entry.ts';
import type { StoreContext } from '../core/context.ts';
import { reach } from '../core/reach.ts';
import type { Session } from '../core/transaction.ts';
import { queueDeliveries } from '../delivery/queue.ts';
import { numberDrawer } from '../ticket/number.ts';
import type { ImprovementRepository } from './port.ts';
import type { ImprovementRow } from './row.ts';

const changed = ['owner', 'dueOn', 'state'] as const;

export const improvementRepository = (store: StoreContext): ImprovementRepository => {
  const { rows, transact, now } = store;
  const draw = numberDrawer(store, 'improvement');
  const save = async (
    session: Session,
    scope: Scope,
    improvement: Improvement,
    noted: Pick<Noted, 'action' | 'changes' | 'reason'>,
  ): Promise<Improvement> => {
    const { tenant, no, customer, contract, rev } = improvement;
    const isOpen = improvement.state === 'open';
    const row: ImprovementRow = { _id: `${tenant}/${no}`, tenant, customer, contract, isOpen, improvement };
    if (rev === 1) await rows.improvements.insertOne(row, { session });
    else await rows.improvements.replaceOne({ _id: row._id }, row, { session });
    const about = { type: 'improvement', id: no, customer, at: now(), rev, record: improvement };
    await appendAudit(rows, session, [entryOf(scope, { ...about, ...noted })]);
    return improvement;
  };
  return {
    async open(scope, customer, body) {
      const { tenant, actor } = scope;
      const no = `A-${await draw(tenant)}`;
      return transact(async (session) => {
        const own = await rows.improvements.find({ tenant, contract: body.contract }, { session }).toArray();
        const same = own.find(({ improvement: { state, what } }) => state === 'open' && what === body.what);
        if (same) return same.improvement;
        const opened = { openedAt: now(), openedBy: actor.id, rev: 1 };
        const improvement: Improvement = { ...body, ...opened, tenant, no, customer, state: 'open' };
        return save(session, scope, improvement, { action: 'improvement.opened' });
      });
    },
    async get({ tenant, customer }, no) {
      const row = await rows.improvements.findOne({ _id: `${tenant}/${no}` });
      return row && (customer ?? row.customer) === row.customer ? row.improvement : undefined;
    },
    change: (scope, no, { reason, ...change }) =>
      transact(async (session) => {
        const row = await rows.improvements.findOne({ _id: `${scope.tenant}/${no}` }, { session });
        if (!row || (scope.customer !== undefined && scope.customer !== row.customer)) return undefined;
        const { closedAt: _, outcome: __, remindedAt: ___, ...old } = row.improvement;
        const next = { ...old, ...Object.fromEntries(Object.entries(change).filter(([, to]) => to)) };
        const changes = changed
          .filter((field) => old[field] !== next[field])
          .map((field) => ({ path: `/${field}`, old: old[field], new: next[field] }));
        if (changes.length === 0) return row.improvement;
        const ended = next.state === 'open' ? {} : { closedAt: now(), outcome: reason };
        const improvement: Improvement = { ...next, ...ended, rev: old.rev + 1 };
        return save(session, scope, improvement, { action: 'improvement.changed', changes, reason });
      }),
    async toRemind() {
      const found = await rows.improvements.find({ isOpen: true }).sort({ _id: 1 }).toArray();
      return found.map(({ improvement }) => improvement).filter((one) => isToRemind(one, now()));
    },
    reminded: ({ tenant, no, rev }, letters) =>
      transact(async (session) => {
        const row = await rows.improvements.findOne({ _id: `${tenant}/${no}` }, { session });
        if (row?.improvement.rev !== rev) return;
        await queueDeliveries(rows, session, letters);
        const asked: Improvement = { ...row.improvement, remindedAt: now(), rev: rev + 1 };
        const scope = { tenant, actor: systemActor, requestId: no };
        await save(session, scope, asked, { action: 'improvement.reminded' });
      }),
    async list(scope, { contract, customer, state }) {
      const own = reach(scope, 'report.read');
      if (!own) return [];
      const found = await rows.improvements
        .find({ ...own, ...(contract === undefined ? {} : { contract }) })
        .sort({ _id: 1 })
        .toArray();
      return found
        .map(({ improvement }) => improvement)
        .filter((one) => customer === undefined || one.customer === customer)
        .filter((one) => state === undefined || one.state === state)
        .toSorted((a, b) => a.dueOn.localeCompare(b.dueOn));
    },
  };
};
