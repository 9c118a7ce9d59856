import { isWithin, type Period } from '../attainment/in-period.ts';
import type { ConcessionFact } from './rules.ts';
import type { Concession } from './schema.ts';

/** Whether it changes the period or was signed in it. */
export const concerns = ({ affects, signedAt }: Concession, period: Period): boolean =>
  (affects.from < period.to && period.from <= affects.to) ||
  (signedAt !== undefined && isWithin(signedAt, period));

export const concessionFacts = (all: readonly Concession[], period: Period): ConcessionFact[] =>
  all
    .filter((one) => one.state === 'applied' && concerns(one, period))
    .flatMap(({ approval, kind, about, statement, cost, signedBy, signedAt }) =>
      signedBy && signedAt !== undefined
        ? { approval, kind, about, statement, ...(cost && { cost }), signedBy, signedAt }
        : [],
    );
