/** Amounts of services as people count them; hours are held in milliseconds. */
import type { Entitlement } from '@perennial/domain/entitlement/rules';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';

const said = words({
  hours: [(n: string) => `${n} 小时`, (n: string) => `${n} h`],
  days: [(n: string) => `${n} 天`, (n: string) => `${n} days`],
  count: [(n: string) => `${n} 次`, (n: string) => `${n} ×`],
  unlimited: [(n: string) => `${n} 次`, (n: string) => `${n} ×`],
});

const msPerHour = 3_600_000;

export const useAmount = (): ((amount: number, unit: Entitlement['unit']) => string) => {
  const w = useWords(said);
  return (amount, unit) =>
    w[unit](`${unit === 'hours' ? Math.floor((amount / msPerHour) * 10) / 10 : amount}`);
};
