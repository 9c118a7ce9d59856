import type { AffectedItem, Affects } from '@perennial/domain/delivery/distribution/rules';
import { may } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import { traceAffected } from '../rules/affected.ts';
import { type TrainingStore, trainingFacts } from './facts.ts';
import { visibilityOf } from './visible.ts';

/** The documents, courses and people that a regulation change affects, as far as the caller may see them. */
export const affectedBy = async (
  store: TrainingStore,
  scope: Scope,
  { id, affects }: { id: string; affects?: Affects | undefined },
  now: number,
): Promise<AffectedItem[]> => {
  if (!affects) return [];
  const seesAll = scope.actor.kind === 'system' || may(scope, 'competence.read');
  const facts = await trainingFacts(store, scope, now, seesAll ? {} : { person: scope.actor.id });
  const { sees, revisionsOf } = await visibilityOf(store, scope, now);
  const shown = [
    ...facts.documents.flatMap((one) => (revisionsOf(one).length > 0 ? one.no : [])),
    ...facts.courses.flatMap((one) => (sees(one.id, one.audience) ? one.id : [])),
  ];
  return traceAffected(facts, `regulation/${id}`, affects, now).filter((item) => shown.includes(item.id));
};
