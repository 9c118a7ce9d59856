import { hourMs } from '../calendar/dates.ts';
import { amountIn, type ContractPeriod, type PeriodTerms } from '../contract/periods.ts';
import { allowedOf } from './grants.ts';
import { counterKey } from './period.ts';
import type { Counter, Holding, Per, ServiceClause, ServiceKey } from './rules.ts';

/** In the counter's units: ms for hours, whole units otherwise; `null` without a limit, 0 for what is not included. */
export const limitOf = ({
  included,
  entitlement,
}: Pick<ServiceClause, 'included' | 'entitlement'>): number | null => {
  if (!included) return 0;
  if (entitlement.unit === 'unlimited') return null;
  return entitlement.unit === 'hours' ? entitlement.amount * hourMs : entitlement.amount;
};

/** An unlimited service is counted by the year. */
export const perOfClause = ({ entitlement }: Pick<ServiceClause, 'entitlement'>): Per =>
  entitlement.unit === 'unlimited' ? 'year' : entitlement.per;

/** Hours are prorated in the quarter-hours in which they are drawn. */
export const limitIn = (terms: PeriodTerms, clause: ServiceClause, period: ContractPeriod): number | null => {
  const limit = limitOf(clause);
  const step = clause.entitlement.unit === 'hours' ? hourMs / 4 : 1;
  return limit === null ? null : amountIn(terms, limit / step, period) * step;
};

type Opening = {
  contract: PeriodTerms & { id: string };
  service: ServiceKey;
  clause: ServiceClause;
  period: ContractPeriod;
};

/** The unused counter of a period. */
export const openCounter = ({ contract, service, clause, period }: Opening): Counter => ({
  key: counterKey(contract.id, service, period.name),
  limit: limitIn(contract, clause, period),
  reserved: 0,
  drawn: 0,
  billed: 0,
});

export const openHolding = (counter: Counter, subject: string): Holding => ({
  counter: counter.key,
  subject,
  reserved: 0,
  drawn: 0,
  billed: 0,
  settled: false,
});

/** What nobody has reserved or drawn; `null` without a limit. */
export const freeOf = (counter: Counter): number | null => {
  const allowed = allowedOf(counter);
  return allowed === null ? null : Math.max(0, allowed - counter.reserved - counter.drawn);
};
