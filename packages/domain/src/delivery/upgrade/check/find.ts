import { type Message, msg } from '@perennial/messages/message';
import type { Advice } from '@perennial/messages/plain';
import { advice } from '../../../input/advice.ts';
import { nearest } from '../../../input/nearest.ts';
import type { PlanFinding } from './facts.ts';

type Find = (path: string, code: string, problem: Message, remedy: Message) => PlanFinding;
export const error: Find = (path, code, ...words) => ({
  level: 'error',
  path,
  code,
  ...advice(...words),
});
export const warning: Find = (path, code, ...words) => ({
  level: 'warning',
  path,
  code,
  ...advice(...words),
});

/** Attaches a plan path to a finding. */
export const at = <F extends Advice & Pick<PlanFinding, 'level' | 'code'>>(
  path: string,
  finding: F,
): PlanFinding => ({ ...finding, path });

/** Reports an unknown name and suggests the closest match. */
export const unknown = (
  path: string,
  problem: Message,
  name: string,
  known: readonly string[],
): PlanFinding => {
  const near = nearest(name, known);
  return error(
    path,
    'unknown',
    problem,
    near === undefined ? msg('remedy.enterOrRemove') : msg('input.didYouMean', { name: near }),
  );
};
