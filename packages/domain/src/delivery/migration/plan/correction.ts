/** Tells a correction of a plan, which leaves the loaded rows valid, from an edit that needs another load. */
import { canonicalize } from '../../../platform/signature/canonicalize.ts';
import type { Plan } from './rules.ts';

const correctable: readonly string[] = [
  'cutover',
  'quarantine',
  'phases',
  'hypercareMs',
  'capture',
  // For what was added to the source during the run.
  'exclude',
  'sequences',
  'largeObjects',
] satisfies (keyof Plan)[];

/** `path`: a JSON pointer into a plan. */
export const isCorrectable = (path: string): boolean => correctable.includes(path.split('/')[1] ?? '');

const differs = (a: unknown, b: unknown): boolean => canonicalize(a ?? null) !== canonicalize(b ?? null);

/** The top-level settings that differ and cannot be corrected. Empty for a correction. */
export const loadChanges = (before: Plan, after: Plan): string[] => {
  const [old, now] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...old.keys(), ...now.keys()])].filter(
    (name) => !correctable.includes(name) && differs(old.get(name), now.get(name)),
  );
};

export const smokeChanges = (before: Plan, after: Plan): boolean =>
  differs(before.cutover?.smoke, after.cutover?.smoke);

/** These settings decide what is compared, including which columns are paired by name. */
export const scopeChanges = (before: Plan, after: Plan): boolean =>
  (['exclude', 'sequences', 'largeObjects'] as const).some((name) => differs(before[name], after[name]));
