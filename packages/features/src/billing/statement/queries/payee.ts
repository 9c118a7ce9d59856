import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import type { Payee } from '../model.ts';

export const payeeOf = async (store: Pick<Store, 'payees'>, scope: Scope): Promise<Payee | undefined> =>
  (await store.payees.get(vendorOf(scope), scope.tenant))?.details;
