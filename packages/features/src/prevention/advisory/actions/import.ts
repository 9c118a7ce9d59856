import { invalidField } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Advisory } from '../records.ts';
import type { OsvAdvisory } from '../rules/osv.ts';
import { trackPatches } from './track.ts';

const max = 5_000;

/** Go's source files all have the same `modified`, so one that differs at the same time counts as newer too. */
const replaces = (osv: OsvAdvisory, old: Advisory): boolean =>
  old.modifiedAt <= osv.modifiedAt && canonicalText({ ...old, ...osv }) !== canonicalText(old);

export const importAdvisories = async (deps: UseCaseDeps, scope: Scope, given: readonly OsvAdvisory[]) => {
  const { advisories } = deps.store;
  const known = new Set((await advisories.list(scope)).items.map(({ id }) => id));
  if (new Set([...known, ...given.map(({ id }) => id)]).size > max)
    throw invalidField('', 'tooMany', msg('advisory.tooMany', { max }));
  const counts = { added: 0, updated: 0, unchanged: 0 };
  for (const osv of given) {
    const found = await advisories.create(scope, { ...osv, openedAt: deps.now() }, 'imported');
    const isNewer = replaces(osv, found);
    if (isNewer)
      await advisories.update(scope, osv.id, (old) =>
        replaces(osv, old) ? { record: { ...old, ...osv }, action: 'updated' } : undefined,
      );
    counts[isNewer ? 'updated' : known.has(osv.id) ? 'unchanged' : 'added'] += 1;
    known.add(osv.id);
  }
  await trackPatches(deps, scope.tenant);
  return counts;
};
