import type { RegisterName, RegisterRow } from '@perennial/domain/customers/register/schema';
import { DomainError } from '@perennial/domain/errors';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { msg } from '@perennial/messages/message';
import { writeFirstVersions } from '@perennial/store/contracts/contract/write';
import { writeFirstOpenings, writeOpening } from '@perennial/store/contracts/opening/write';
import type { StoreContext } from '@perennial/store/core/context';
import { importRows } from '@perennial/store/customers/register/put';
import { writeAmendment } from '@perennial/store/platform/run/amend';
import type { RecordRepositories } from '../../../store.ts';
import type { RowChange, WriteCustomers } from './changes.ts';

const budgetMs = 30_000;

const changedMeanwhile = (register: string, id: string): DomainError =>
  new DomainError('register.conflict', msg('register.changedDuringImport', { register, id }));

export const writeCustomers =
  (context: StoreContext, records: RecordRepositories): WriteCustomers =>
  (scope, changes, reason) =>
    context.transact(async (session) => {
      const openedAt = context.now();
      const putRows = importRows({ ...context, transact: (work) => work(session) }, undefined);
      const put = <N extends RegisterName>(register: N, rows: RowChange<RegisterRow<N>>[]) =>
        putRows(
          scope,
          register,
          rows.map(({ row }) => row),
          { reason, basedOn: new Map(rows.flatMap(({ old }) => (old ? [[old.id, old]] : []))) },
        );
      await put('customers', changes.customers);
      await put('sites', changes.sites);
      await put('people', changes.people);

      const taken = await writeFirstVersions(
        context.rows,
        session,
        scope,
        changes.contracts.map((one) => ({ ...one, reason })),
        openedAt,
      );
      if (taken) throw changedMeanwhile('contracts', taken);
      for (const amendment of changes.amendments)
        if (!(await writeAmendment(context, session, scope, { ...amendment, reason })))
          throw changedMeanwhile('contracts', amendment.contracts[0]?.contract.id ?? '');
      const created = new Map(changes.contracts.map(({ contract }) => [contract.id, contract]));
      const first = changes.openings.flatMap(({ contract: id, sum }) => {
        const contract = created.get(id);
        return contract ? { contract, sum } : [];
      });
      await writeFirstOpenings(context, session, scope, first, reason);
      for (const { contract, sum } of changes.openings)
        if (!created.has(contract)) await writeOpening(context, session, scope, contract, { ...sum, reason });

      const payments = await records.payments.within(session);
      for (const { no, reversedOn } of changes.reversals) {
        requireReason(reason, msg('reason.recordExists', { register: 'payments', id: no }));
        await payments.update(scope, no, (old) =>
          old.reversedOn ? undefined : { record: { ...old, reversedOn }, action: 'reversed', reason },
        );
      }
      await payments.insertAll(
        scope,
        changes.payments.map((one) => ({ ...one, allocation: [], isForContract: true, openedAt })),
        'recorded',
      );

      const origins = await records.customerOrigins.within(session);
      const added = changes.origins.filter(({ rev }) => rev === undefined);
      await origins.insertAll(
        scope,
        added.map((one) => ({ ...one, customer: one.id, openedAt })),
        'created',
      );
      for (const { rev, ...origin } of changes.origins) {
        const { id } = origin;
        if (rev !== undefined)
          await origins.update(scope, id, (old) => {
            if (old.rev !== rev) throw changedMeanwhile('customers', id);
            return { record: { ...old, ...origin }, action: 'updated', reason };
          });
      }
    }, budgetMs);
