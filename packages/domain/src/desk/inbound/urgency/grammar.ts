/** Reads a plain statement of an outage from the roles in a message's clauses. */
import type { Clause } from './clauses.ts';
import type { Role } from './roles.ts';

export type OutageVerdict = 'outage' | 'unsure' | 'none';

const has = (clause: Clause, ...wanted: Role[]): boolean => wanted.some((role) => clause.has(role));
const fails = (clause: Clause): boolean => has(clause, 'crash', 'noAccess');
export const isTrouble = (clause: Clause): boolean => fails(clause) || has(clause, 'trouble', 'halt');
const isPast = (clause: Clause): boolean => clause.has('past') && !clause.has('present');

export const verdictOf = (all: readonly Clause[]): OutageVerdict => {
  const current = all.slice(
    all.findLastIndex((clause) => clause.has('recovered') && !clause.has('question')) + 1,
  );
  const anywhere = (...wanted: Role[]): boolean => current.some((clause) => has(clause, ...wanted));
  const troubles = current.filter(
    (clause) => isTrouble(clause) && !has(clause, 'topic', 'elsewhere') && !isPast(clause),
  );
  if (troubles.length === 0) return anywhere('urgent') && anywhere('system', 'everyone') ? 'unsure' : 'none';
  const isWide = troubles.some((clause) => has(clause, 'everyone', 'halt'));
  const total = troubles.filter((clause) => fails(clause) && !clause.has('part'));
  if (anywhere('limited', 'elsewhere')) return isWide ? 'unsure' : 'none';
  if (total.some((clause) => has(clause, 'system', 'everyone') && !clause.has('question'))) return 'outage';
  if (total.length > 0 && isWide && !anywhere('part')) return 'outage';
  if (isWide || total.length > 0 || anywhere('urgent')) return 'unsure';
  return anywhere('system', 'everyone') && !anywhere('part') ? 'unsure' : 'none';
};
