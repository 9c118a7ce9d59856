import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Standing } from '@perennial/domain/customers/correction/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { signedReports } from './signed-reports.ts';

/** Undefined unless the report is finalised. */
export const reportStanding = async (
  store: Store,
  scope: Scope,
  id: string,
  report: string,
): Promise<Standing | undefined> => {
  const contract = await store.contracts.get(scope, id);
  const [found] = contract ? await signedReports(store, scope, contract, report) : [];
  return contract && found && { ...found, currency: currencyOf(contract) };
};
