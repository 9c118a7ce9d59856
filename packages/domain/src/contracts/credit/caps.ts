import { dateAt } from '../../time/dates.ts';
import { memo } from '../calendar/memo.ts';
import { amountIn, type PeriodTerms, periodOn } from '../contract/periods.ts';
import type { Contract } from '../contract/rules.ts';
import { capFor } from './amount.ts';
import type { Credit, CreditState, CreditTerms, Evidence } from './rules.ts';

/** What was taken back is no credit of its month; everything else that was once decided keeps its share of the caps. */
const counts = (state: CreditState): boolean => !['void', 'reversal-due', 'reversed'].includes(state);

type Cut = Pick<Credit, 'amount' | 'capped'> & { evidence: Evidence[] };

export type Caps = {
  /** Counts an amount that stands, whatever the caps say. */
  add: (credit: Pick<Credit, 'dueAt' | 'amount' | 'state'>) => void;
  /** Grants of `uncapped` what the caps of the due instant's month and year still allow, and at least `minimum` of it. */
  take: (dueAt: number, uncapped: number, minimum?: number) => Cut;
};

/** The room under the caps, by the contract's own periods; it fills up in the order of the calls. */
export const openCaps = (
  { caps }: Pick<CreditTerms, 'caps'>,
  terms: PeriodTerms & Pick<Contract, 'annualFee'>,
): Caps => {
  const used = new Map<string, number>();
  const usedIn = (period: string): number => used.get(period) ?? 0;
  const capsOn = memo(400, (date) =>
    (['month', 'year'] as const).flatMap((per) => {
      const cap = capFor(caps, per, terms.annualFee?.amount);
      if (cap === Infinity) return [];
      const period = periodOn(terms, per, date);
      return { per, period: period.name, cap: amountIn(terms, cap, period) };
    }),
  );
  const rows = (dueAt: number) => capsOn(dateAt(terms.timeZone, dueAt));
  const count = (dueAt: number, amount: number): void => {
    for (const { period } of rows(dueAt)) used.set(period, usedIn(period) + amount);
  };
  return {
    add({ dueAt, amount, state }) {
      if (counts(state)) count(dueAt, amount);
    },
    take(dueAt, uncapped, minimum = 0) {
      const evidence: Evidence[] = [];
      let cut: Pick<Credit, 'amount' | 'capped'> = { amount: uncapped };
      for (const { per, period, cap } of rows(dueAt)) {
        const usedBefore = usedIn(period);
        evidence.push({ kind: 'cap', per, period, cap, usedBefore });
        const room = Math.max(minimum, cap - usedBefore);
        if (room < cut.amount) cut = { amount: room, capped: per };
      }
      count(dueAt, cut.amount);
      return { ...cut, evidence };
    },
  };
};
