import type { Person, Statement } from '../../platform/signature/rules.ts';

/** A signed concession, as a report lists it. */
export type ConcessionFact = {
  approval: string;
  kind: string;
  about: string;
  statement: Statement;
  cost?: { amount: number; currency: string } | undefined;
  signedBy: Person;
  signedAt: number;
};
