/** Formats an entitlement amount. Hours are stored in milliseconds. */

import type { Entitlement } from '@perennial/domain/entitlement/rules';
import { useT } from '../../i18n/hooks.ts';

const msPerHour = 3_600_000;

export const useAmount = (): ((amount: number, unit: Entitlement['unit']) => string) => {
  const t = useT();
  return (amount, unit) =>
    t(`amount.${unit}`, { n: unit === 'hours' ? Math.floor((amount / msPerHour) * 10) / 10 : amount });
};
