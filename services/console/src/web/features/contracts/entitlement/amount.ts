/** Formats an entitlement amount. Hours are stored in milliseconds. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import type { Entitlement } from '@perennial/domain/contracts/entitlement/rules';
import { useT } from '../../../i18n/hooks.ts';

export const useAmount = (): ((amount: number, unit: Entitlement['unit']) => string) => {
  const t = useT();
  return (amount, unit) =>
    t(`amount.${unit}`, { n: unit === 'hours' ? Math.floor((amount / hourMs) * 10) / 10 : amount });
};
