/** Finds steps that cannot be rolled back. Accepts unvalidated input. */

import { msg } from '@perennial/messages/message';
import type { Advice } from '@perennial/messages/plain';
import { advice } from '../../../input/advice.ts';
import { itemsOf, memberOf } from '../../../input/salvage.ts';

export type Found = { value: unknown; path: string };

export const listAt = (value: unknown, path: string): Found[] =>
  itemsOf(value).map((item, i) => ({ value: item, path: `${path}/${i}` }));

/** Lists of steps that change the system. */
export const changing = ['apply', 'migrate'];

export type MissingUndo = Advice & { path: string; code: 'rollback' };

/** A step that changes the system needs its own `undo` or a snapshot. */
export const missingUndoSteps = (recipe: unknown): MissingUndo[] => {
  const lacksUndo = (step: unknown): boolean => memberOf(step, 'undo') === undefined;
  const closing = ['drain', 'stop'].filter(
    (name) => memberOf(recipe, name) !== undefined && lacksUndo(memberOf(recipe, name)),
  );
  const steps = lacksUndo(memberOf(recipe, 'snapshot'))
    ? changing.flatMap((name) => listAt(memberOf(recipe, name), `/recipe/${name}`))
    : [];
  return [
    ...closing.map((name) => ({
      path: `/recipe/${name}/undo`,
      code: 'rollback' as const,
      ...advice(msg('input.required'), msg('plan.reopenRequired')),
    })),
    ...steps
      .filter(({ value }) => lacksUndo(value))
      .map(({ path }) => ({
        path: `${path}/undo`,
        code: 'rollback' as const,
        ...advice(msg('input.required'), msg('plan.undoRequired')),
      })),
  ];
};
