import type { RecoveryT } from '../../protection/messages.ts';
import type { DrillResult } from '../rules.ts';

/** Says how far a drill's copy was compared with the site, and names what was left out. */
export const comparisonText = (
  t: RecoveryT,
  { comparison }: Pick<DrillResult, 'comparison'>,
  unconfirmed = '',
): string =>
  comparison === 'partial'
    ? t('comparison.partial', { names: unconfirmed })
    : t(`comparison.${comparison ?? 'none'}`);
