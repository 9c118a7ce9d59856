/** Checks that every step and migration can be rolled back. */

import { msg } from '@perennial/messages/message';
import { type Release, releaseId } from '../../release/rules.ts';
import { missingUndoSteps } from '../plan/missing-undo.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import type { PlanFinding } from './facts.ts';
import { at, error } from './find.ts';

export const rollbackFindings = (
  { recipe }: ValidPlanFields,
  release: Release | undefined,
): PlanFinding[] => {
  if (!recipe) return [];
  const oneWay = (release?.migrations ?? []).filter(({ reversible }) => !reversible).map(({ id }) => id);
  return [
    ...missingUndoSteps(recipe).map((one) => at(one.path, { level: 'error', ...one })),
    ...(release && oneWay.length > 0 && recipe.snapshot?.undo === undefined
      ? [
          error(
            '/recipe/snapshot',
            'rollback',
            msg('rollout.oneWay', { release: releaseId(release), migrations: oneWay }),
            msg('remedy.snapshot'),
          ),
        ]
      : []),
  ];
};
