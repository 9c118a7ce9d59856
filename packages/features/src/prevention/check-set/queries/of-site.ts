import type { Site } from '@perennial/domain/customers/register/schema';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { checksIn } from '@perennial/domain/prevention/probe/check-set';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { wantedChecks } from '../actions/propose.ts';

/** The versions of a site's check set, and whether the checks that it needs now are signed. */
export const checkSetsOf = async (store: Store, scope: Scope, site: Site) => {
  const [items, signed, content] = await Promise.all([
    store.checkSets.versions(scope, site.id),
    store.checkSets.signed(scope.tenant, site.id),
    wantedChecks(store, scope, site),
  ]);
  const [text, wanted] = [canonicalText(content), checksIn(content).length];
  const isPending = items[0]?.text === text && items[0].approval?.state === 'pending';
  const unsigned = isPending ? 'pending' : wanted === 0 && !signed ? 'notNeeded' : 'outdated';
  return {
    signed,
    content,
    items,
    inForce: signed?.no,
    wanted,
    state: signed?.text === text ? 'signed' : unsigned,
  } as const;
};
