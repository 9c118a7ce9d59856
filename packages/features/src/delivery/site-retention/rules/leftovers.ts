/** What the store knows that an upgrade has left at a site. Nothing else is ever removed. */
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { printedLocation } from '@perennial/domain/delivery/upgrade/safety-copy/method';
import type { PastRollback, SiteEvidence, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { artefactFolder } from '@perennial/domain/delivery/upgrade/target/rules';
import type { Leftover } from '../rules.ts';

export const rollbacksOf = ({ rollbacks = [], rollback }: SiteUpgrade): PastRollback[] =>
  rollback ? [...rollbacks, rollback] : rollbacks;

export const leftoversOf = (
  record: SiteUpgrade,
  { recipe, artefacts = [], data }: UpgradePlan,
  evidence: readonly SiteEvidence[],
): Leftover[] => {
  const { upgrade, attempt, planHash, safetyCopies = [] } = record;
  const found = new Map<string, Leftover>();
  const add = (kind: Leftover['kind'], location: string | undefined, madeAt: number): void => {
    if (location) found.set(location, { upgrade, attempt, planHash, kind, location, madeAt });
  };
  const rollbacks = rollbacksOf(record);
  const saving = [recipe.backup, recipe.snapshot].flatMap((step) => (step ? `run ${step.id}` : []));
  for (const { what, at, results } of evidence) {
    if (!saving.includes(what) || results[0]?.verdict !== 'passed') continue;
    // Earlier releases saved discarded writes with the ordinary backup step.
    const isOfRollback = rollbacks.some(({ calledAt, endedAt = at }) => calledAt <= at && at <= endedAt);
    add(isOfRollback ? 'safetyCopy' : 'backup', printedLocation(results[0].evidence), at);
  }
  for (const { loss } of rollbacks) if (loss) add('safetyCopy', loss.backup, loss.countedAt);
  for (const { location, at } of safetyCopies) add('safetyCopy', location, at);
  const [first] = evidence;
  if (first && artefacts.length > 0) add('artifacts', artefactFolder(planHash), first.at);
  if (first && data) add('listings', `.perennial/listings/${upgrade}.*`, first.at);
  return [...found.values()];
};
