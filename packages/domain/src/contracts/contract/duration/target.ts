import { sameDay, type Target } from '../../sla/policy/rules.ts';
import { msOf } from './parse.ts';
import type { TargetFile } from './schema.ts';

/** Takes a text that has passed all checks. */
export const targetOf = (target: TargetFile): Target => {
  if (target === 'same-day') return sameDay;
  return typeof target === 'string' ? { ms: msOf(target) } : target;
};
