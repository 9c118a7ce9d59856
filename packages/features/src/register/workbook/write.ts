import { DomainError } from '@perennial/domain/errors';
import { requireReason } from '@perennial/domain/reason/wanted';
import type { RegisterName, RegisterRow } from '@perennial/domain/register/schema';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '@perennial/store/core/context';
import { writeOpening } from '@perennial/store/opening/write';
import { importRows } from '@perennial/store/register/put';
import { writeAmendment } from '@perennial/store/run/amend';
import type { RecordRepositories } from '../../store.ts';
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

      for (const amendment of changes.amendments)
        if (!(await writeAmendment(context, session, scope, { ...amendment, reason })))
          throw changedMeanwhile('contracts', amendment.contracts[0]?.contract.id ?? '');
      for (const { contract, sum } of changes.openings)
        await writeOpening(context, session, scope, contract, { ...sum, reason });

      const payments = await records.payments.within(session);
      for (const { no, reversedOn } of changes.reversals) {
        requireReason(reason, msg('reason.recordExists', { register: 'payments', id: no }));
        await payments.update(scope, no, (old) =>
          old.reversedOn ? undefined : { record: { ...old, reversedOn }, action: 'reversed', reason },
        );
      }
      for (const payment of changes.payments)
        await payments.create(scope, { ...payment, openedAt }, 'recorded');

      const origins = await records.customerOrigins.within(session);
      for (const { rev, ...origin } of changes.origins) {
        const { id } = origin;
        if (rev === undefined) await origins.create(scope, { ...origin, customer: id, openedAt }, 'created');
        else
          await origins.update(scope, id, (old) => {
            if (old.rev !== rev) throw changedMeanwhile('customers', id);
            return { record: { ...old, ...origin }, action: 'updated', reason };
          });
      }
    }, budgetMs);
