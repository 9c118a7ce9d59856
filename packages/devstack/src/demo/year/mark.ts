import { yearId } from '@perennial/domain/contracts/obligation/rules';
import { loadYear } from '@perennial/features/customers/contract-year/queries/load';
import type { Past } from './past.ts';

export const firstYearOf = ({ scope, contract }: Past) => ({
  tenant: scope.tenant,
  id: yearId(contract.id, contract),
});

/** Stores the contract's first year, and marks all of its evidence so far as demo history. */
export const markAsDemo = async (past: Past): Promise<void> => {
  const { store, scope, now, until: demoUntil } = past;
  const { id } = firstYearOf(past);
  const loaded = await loadYear(store, scope, id, { asOf: now(), kindsOnly: true });
  if (!loaded) throw new Error(`The demo has no contract year ${id}`);
  await store.contractYears.create(scope, { ...loaded.year, demoUntil }, 'planned');
  await store.contractYears.update(scope, id, (old) =>
    old.demoUntil === demoUntil ? undefined : { record: { ...old, demoUntil }, action: 'marked' },
  );
};
