/** Attainment by whatever a promise belongs to: every cut adds up to the same promises. */
import { keptOf } from '../attainment/kept.ts';
import type { Kept } from '../attainment/rules.ts';
import { periodOf } from '../entitlement/period.ts';
import { isDecided } from './evidence.ts';
import type { KeptBy, PromiseFact, QuarterFacts } from './rules.ts';

const cut = (promises: PromiseFact[], keyOf: (promise: PromiseFact) => string): Kept[] =>
  keptOf(promises.map((promise) => ({ key: keyOf(promise), isMet: promise.outcome === 'met' })));

/** Without a group a ticket belongs to nobody yet: its key is empty. */
export const kept = ({ promises, contract, until }: QuarterFacts): Record<KeptBy, Kept[]> => {
  const decided = promises.filter(isDecided);
  return {
    month: cut(decided, ({ dueAt }) => periodOf('month', dueAt ?? until - 1, contract.timeZone)),
    level: cut(decided, ({ level }) => level),
    module: cut(decided, ({ module }) => module),
    group: cut(decided, ({ group = '' }) => group),
  };
};
