/** Pins the contracts that follow a calendar to its new version. */
import { pinCalendars, type VersionOf } from '@perennial/domain/contracts/contract/pin';
import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { effectiveAt } from '@perennial/store/contracts/contract/effective';
import type { ContractVersion } from '@perennial/store/contracts/contract/port';
import type { Store } from '../../../store.ts';

export type Repinned = { contract: Contract; draft: ContractDraft; effectiveFrom: number };

type Contracts = Pick<Store, 'contracts'>;

/** The current and future versions. Superseded ones never change. */
const currentAndFuture = (versions: ContractVersion[], now: number): ContractVersion[] => {
  const current = effectiveAt(versions, now);
  return versions.filter(
    (v) => v === current || (v.effectiveFrom > now && effectiveAt(versions, v.effectiveFrom) === v),
  );
};

const repinOne = async (
  { contracts }: Contracts,
  scope: Scope,
  { id, version }: ContractVersion,
  versionOf: VersionOf,
): Promise<Pick<Repinned, 'contract' | 'draft'> | undefined> => {
  const [old, draft] = await Promise.all([
    contracts.get(scope, id, version),
    contracts.draft(scope, id, version),
  ]);
  const pinned = draft && pinCalendars(draft, versionOf);
  if (!old || !pinned || 'errors' in pinned) return undefined;
  const contract = { ...pinned.contract, version };
  return bodyHash(contract) === bodyHash(old) ? undefined : { contract, draft };
};

/** A new version of each affected contract, effective now or when the version that it replaces would be. */
export const repin = async (
  store: Contracts,
  scope: Scope,
  versionOf: VersionOf,
  now: number,
): Promise<Repinned[]> => {
  const out: Repinned[] = [];
  for (const { id } of await store.contracts.list(scope)) {
    const versions = await store.contracts.versions(scope, id);
    let next = Math.max(0, ...versions.map((v) => v.version)) + 1;
    for (const old of currentAndFuture(versions, now)) {
      const changed = await repinOne(store, scope, old, versionOf);
      if (!changed) continue;
      const effectiveFrom = Math.max(now, old.effectiveFrom);
      out.push({ ...changed, contract: { ...changed.contract, version: next }, effectiveFrom });
      next += 1;
    }
  }
  return out;
};
