import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';
import type { LoadedStatement } from '../model.ts';
import { submittedOf } from './submitted.ts';

/** Who would get a statement, and what became of the contract's last one. The caller has checked access to it. */
export const sendingOf = async (
  store: Store,
  scope: Scope,
  { statement: own, no, state }: LoadedStatement,
) => {
  const { contract, customer, currency, period } = own;
  const [owners, submitted] = await Promise.all([
    ownersOf(store, vendorOf(scope), customer),
    // An auditor may not read other periods' statements.
    scope.period ? [] : submittedOf(store, scope, contract),
  ]);
  const last = submitted.findLast((one) => one.statement.currency === currency && one.state !== 'withdrawn');
  const replacement = submitted
    .slice(submitted.findIndex((one) => one.no === no) + 1)
    .findLast(
      ({ statement, record }) =>
        statement.currency === currency && record.from <= period.to && period.from <= record.to,
    );
  return {
    replacedBy: state === 'returned' || state === 'withdrawn' ? replacement?.no : undefined,
    recipients: owners.map(({ name }) => name),
    latest: last && {
      no: last.record.no,
      period: last.statement.period,
      state: last.state,
      objection: last.objection,
    },
  };
};
