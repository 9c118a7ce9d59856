/** Drafts the exclusions for whatever a mapping leaves behind. */

import { listSource } from '../coverage/list.ts';
import { expandPlan } from '../plan/expand.ts';
import type { Exclusion, Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { unmappedReasons } from './reasons.ts';

const openFindings = ['scope.table', 'scope.columns', 'scope.sequence', 'scope.sequenceUnpaired'];

export const unmappedExclusions = (written: Plan, source: SchemaInfo, target: SchemaInfo): Exclusion[] => {
  const plan = expandPlan(written, source, target);
  const drafted: Exclusion[] = [];
  // In this order, since excluding a table covers its columns, and excluding a column its sequence.
  for (const kind of ['tables', 'columns', 'sequences'] as const) {
    const names = listSource({ ...plan, exclude: [...(plan.exclude ?? []), ...drafted] }, source, target)
      .filter((item) => item.kind === kind)
      .filter(
        ({ outcome }) => typeof outcome !== 'string' && openFindings.includes(outcome.messageCode ?? ''),
      )
      .map(({ name }) => name);
    if (names.length > 0) drafted.push({ reason: unmappedReasons[kind], [kind]: names });
  }
  return drafted;
};
