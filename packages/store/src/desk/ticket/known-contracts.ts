import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { StoreContext } from '../../core/context.ts';
import { cachedById } from '../../core/lru-cache.ts';

export type ContractRef = { tenant: string; contract: { id: string; version: number } };

/** Loads the referenced contract versions and returns a lookup function. */
export type KnownContracts = (refs: ContractRef[]) => Promise<(ref: ContractRef) => Contract | undefined>;

const versionKey = ({ tenant, contract: { id, version } }: ContractRef): string =>
  `${tenant}/${id}/${version}`;

export const knownContracts = ({ rows }: Pick<StoreContext, 'rows'>): KnownContracts => {
  const versions = cachedById<Contract>(500, async (ids) =>
    (await rows.contracts.find({ _id: { $in: ids } }).toArray()).map((r) => [r._id, r.contract]),
  );
  return async (refs) => {
    const held = await versions(refs.map(versionKey));
    return (ref) => held.get(versionKey(ref));
  };
};
