import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Prevention } from '@perennial/domain/contracts/quarterly-report/prevention/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { evidence } from '../../registry/evidence.ts';
import type { Store } from '../../store.ts';

/** Leaves out each kind of work of which there was none. Undefined if there was none at all. */
export const preventionFigures = async (
  store: Store,
  { tenant, requestId }: Scope,
  contract: Contract,
  period: { from: number; to: number },
): Promise<Prevention | undefined> => {
  const scope = { tenant, customer: contract.customer, requestId, actor: systemActor };
  const groups = await Promise.all(
    evidence.flatMap(({ figures }) => figures?.({ store, scope, contract, ...period }) ?? []),
  );
  const prevention: Prevention = {};
  for (const { coverage, ...counts } of groups) {
    if (coverage) prevention.coverage = coverage;
    if (Object.values(counts).some((value) => value > 0)) Object.assign(prevention, counts);
  }
  return Object.keys(prevention).length === 0 ? undefined : prevention;
};
