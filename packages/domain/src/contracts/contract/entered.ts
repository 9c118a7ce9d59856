/** Tells the service terms that somebody entered from those that are unknown. */
import type { ServiceTerm } from './rules.ts';

type Marked = { unentered?: readonly ServiceTerm[] | undefined };

/** Terms that were not entered are not shown as agreed, create no obligation or credit, and make nothing free. */
export const isEntered = ({ unentered }: Marked, term: ServiceTerm): boolean => !unentered?.includes(term);

/** The contract, or its file, after somebody has stated these terms. */
export const withEntered = <C extends Marked>(contract: C, ...terms: ServiceTerm[]): C => {
  const next: C = { ...contract, unentered: contract.unentered?.filter((term) => !terms.includes(term)) };
  if (!next.unentered?.length) delete next.unentered;
  return next;
};
