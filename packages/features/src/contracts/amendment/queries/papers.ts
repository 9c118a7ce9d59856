import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import type { Paper } from '../records.ts';

export const papersOf = async (store: Store, scope: Scope, contract: string): Promise<Paper[]> =>
  (await store.contractPapers.list(scope, { contract })).items.filter(({ isRemoved }) => !isRemoved);
