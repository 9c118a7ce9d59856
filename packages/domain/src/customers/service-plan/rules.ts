/** The fields of a contract file that belong to one customer or term. A plan holds all others. */
export const ownFields = {
  id: true,
  customer: true,
  sites: true,
  title: true,
  titleZh: true,
  from: true,
  to: true,
  timeZone: true,
  annualFee: true,
  paymentSchedule: true,
  phases: true,
  counterparts: true,
  unentered: true,
} as const;

/** Clauses by their field in the contract file. */
export type PlanTerms = Record<string, unknown>;

export const planTermsOf = (file: object): PlanTerms =>
  Object.fromEntries(Object.entries(file).filter(([field]) => !Object.hasOwn(ownFields, field)));
