/** Finds amounts that a plan writes into each other's fields. Their totals are equal, so only the names can show it. */
import { meaningOf, wordsOf } from '../draft/meaning.ts';
import type { TablePlan } from '../plan/rules.ts';
import type { AmountColumn } from './amount-columns.ts';

const opposites: [RegExp, RegExp][] = [
  [/receivable|need ?get|应收/, /payable|need ?pay|应付/],
  [/debit|借方/, /credit|贷方/],
  [/预收/, /预付/],
];

const areOpposite = (from: string, to: string): boolean => {
  const [source, target] = [wordsOf(from).join(' '), wordsOf(to).join(' ')];
  const goes = (a: RegExp, b: RegExp): boolean =>
    a.test(source) && !b.test(source) && b.test(target) && !a.test(target);
  return opposites.some(([a, b]) => goes(a, b) || goes(b, a));
};

/** The name under which the entry reads an amount that arrives unchanged. */
const sourceName = ({ origins: [origin, second] }: AmountColumn): string | undefined =>
  origin?.isPlain && !second ? (origin.lookup?.value ?? origin.read) : undefined;

const isSame = (a: string, b: string): boolean => (meaningOf(a) ?? a) === (meaningOf(b) ?? b);

type Pair = { from: string; to: string };

/** Such as `payable → receivable`. Empty if there is none. */
export const crossedPairs = (entry: TablePlan, amounts: readonly AmountColumn[]): string => {
  if (entry.allow?.crossed) return '';
  const pairs = amounts.flatMap((amount): Pair | [] => {
    const from = sourceName(amount);
    return from ? { from, to: amount.mapping.to } : [];
  });
  const isSwapped = ({ from, to }: Pair): boolean =>
    !isSame(from, to) && pairs.some((other) => isSame(other.from, to) && isSame(other.to, from));
  return pairs
    .filter((pair) => areOpposite(pair.from, pair.to) || isSwapped(pair))
    .map(({ from, to }) => `${from} → ${to}`)
    .join(', ');
};
