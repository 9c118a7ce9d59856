import type { RecoveryT } from '../../protection/messages.ts';
import type { DrillResult } from '../rules.ts';

type Step = { phase: string; detail?: string | undefined };

/** A line in which the signed comparison script counts what it could not confirm, and names the first five. */
const unconfirmed = /^(?:Not |Empty in the copy, with)[^(\n]*\((\d+)\): (.+)$/gm;
const namedPerLine = 5;

/** Says how far a drill's copy was compared with the site, and names what was left out. */
export const comparisonText = (
  t: RecoveryT,
  { comparison }: Pick<DrillResult, 'comparison'>,
  steps: readonly Step[],
): string => {
  if (comparison !== 'partial') return t(`comparison.${comparison ?? 'none'}`);
  const detail = steps.find(({ phase }) => phase === 'compare')?.detail ?? '';
  const groups = [...detail.matchAll(unconfirmed)].map(([, count, names]) =>
    Number(count) > namedPerLine ? `${names} (+${Number(count) - namedPerLine})` : names,
  );
  return t('comparison.partial', { names: groups.join('; ') || detail });
};
