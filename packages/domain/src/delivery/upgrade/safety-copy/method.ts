/** Chooses the signed step that makes a safety copy. It must not touch the backup or the snapshot from before the upgrade. */
import type { ScriptedPlan, Step } from '../plan/rules.ts';
import { recipeSteps } from '../plan/steps.ts';
import { isBuiltInSave } from '../site/terms/rules.ts';

export const copyEnv = { PERENNIAL_SAFETY_COPY: '1' };

export const readsCopyEnv = ({ run }: Step): boolean => run.includes('PERENNIAL_SAFETY_COPY');

/** A run of the backup step, and the location that it printed. */
export type EarlierBackup = { attempt: number; location: string | undefined };

export type CopyMethod = { step: Step; env: Record<string, string> };

export const printedLocation = (output: string): string | undefined =>
  output
    .split('\n')
    .findLast((line) => /^backup=./.test(line))
    ?.slice('backup='.length, 1_000);

/** A date and a time with seconds, or Unix time. */
const timestamp = /20\d\d(\D?\d\d){5}|(?<!\d)1[7-9]\d{8}(\d{3})?(?!\d)/;

/** A site's `facts` print `backup=TIME`, and a step may do the same. */
const isOnlyTime = (location: string): boolean => /^[\d\sTZ:+.-]*$/.test(location);

/** Whether the location has the attempt's number between the same text that surrounds the variable in the script. */
const namesAttempt = (run: string, { attempt, location = '' }: EarlierBackup): boolean =>
  [...run.matchAll(/(?:\$\{?\w+\}?)?([\w./-]+)\$\{?PERENNIAL_ATTEMPT\b\}?([\w./-]*)(\$?)/g)].some(
    ([, before, after, more]) => `${location}/`.includes(`${before}${attempt}${after}${more ? '' : '/'}`),
  );

const hasUniqueName = ({ run }: Step, backup: EarlierBackup): boolean => {
  const { location = '' } = backup;
  return (
    !isOnlyTime(location) &&
    !run.includes(location) &&
    (timestamp.test(location) || namesAttempt(run, backup))
  );
};

/** Such an `undo` would restore the copy instead of the backup. */
const restoresNewest = ({ undo = '' }: Step): boolean =>
  /latest|newest|\bls +-\w*t|\| *(head|tail)\b/.test(undo);

/** Rotation can delete the good backup, and a link or a second file with a fixed name can take its place. */
const mayReplaceEarlier = (step: Step): boolean =>
  !readsCopyEnv(step) && /(?<![\w./-])(rm|unlink|ln|mv|logrotate|tee)(\s|$)|\s--?delete\b/.test(step.run);

/** Returns undefined if no step is known to write elsewhere. */
export const copyMethodOf = (
  { recipe, safetyCopy }: Pick<ScriptedPlan, 'recipe' | 'safetyCopy'>,
  upgrade: string,
  earlier: readonly EarlierBackup[],
): CopyMethod | undefined => {
  const builtIn = [recipe.backup, recipe.snapshot].find((step) => isBuiltInSave(step?.run));
  if (builtIn) {
    // An earlier release's script would mark the copy as the one to restore, so it gets a folder of its own.
    const env = readsCopyEnv(builtIn) ? copyEnv : { PERENNIAL_UPGRADE: `${upgrade}/safety-copy` };
    return { step: builtIn, env };
  }
  const writesElsewhere =
    earlier.length > 0 &&
    earlier.every((one) => hasUniqueName(recipe.backup, one)) &&
    new Set(earlier.map(({ location }) => location)).size === earlier.length &&
    !mayReplaceEarlier(recipe.backup) &&
    !recipeSteps({ ...recipe, scratch: [] }).some(restoresNewest);
  return (safetyCopy?.rerunBackup ?? writesElsewhere) ? { step: recipe.backup, env: copyEnv } : undefined;
};
