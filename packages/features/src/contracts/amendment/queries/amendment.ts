import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { draftOf, historyOf, inForceAt } from '@perennial/store/contracts/contract/history';
import type { Proposed } from '@perennial/store/contracts/contract/port';
import type { Store } from '../../../store.ts';
import { amendmentFacts } from '../../concession/actions/amendment.ts';
import type { Amendment } from '../../concession/actions/amendment-texts.ts';
import { acknowledgementsOf } from './acknowledgements.ts';

export type Applied = Amendment & { actor: string };

/** A stored version, compared with the contract as it was before. */
export const appliedAmendment = async (
  store: Store,
  scope: Scope,
  id: string,
  version: number,
): Promise<Applied> => {
  const { contracts } = store;
  const worse = (await acknowledgementsOf(store, scope, id)).find((one) => one.version === version);
  const { comparedWith = version - 1, clauses = [] } = worse ?? {};
  const [versions, contract, draft, newest] = await Promise.all([
    contracts.versions(scope, id),
    contracts.get(scope, id, version),
    contracts.draft(scope, id, version),
    contracts.get(scope, id, comparedWith),
  ]);
  const stored = versions.find((one) => one.version === version);
  if (!stored || !contract || !draft || !newest) throw notFound(msg('contract.notFound', { contract: id }));
  const { effectiveFrom, reason, createdAt: now, actor } = stored;
  const earlier = versions.filter((one) => one.version <= comparedWith);
  const history = await historyOf({ get: contracts.get, versions: async () => earlier }, scope, id);
  const before = { history, newest, replaced: inForceAt(history, effectiveFrom) ?? newest };
  const later: Proposed[] = [];
  for (const one of versions.filter((other) => other.version > version)) {
    const carried = one.carries && (await contracts.get(scope, id, one.version));
    if (!carried) break;
    later.push({
      contract: carried,
      draft: await draftOf(contracts, scope, carried),
      effectiveFrom: one.effectiveFrom,
    });
  }
  const facts = await amendmentFacts(
    store,
    scope,
    { contract, draft, effectiveFrom, later, reason, now },
    before,
  );
  return { ...facts, clauses, actor, breaches: [], credits: 0 };
};
