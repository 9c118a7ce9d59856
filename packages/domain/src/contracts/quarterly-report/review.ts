/** What the signatures under a report are called: of a contract, one gate for each period. */
export const reviewGate = (period: string): string =>
  `report-${period.includes('..') ? period.replaceAll('-', '').replace('..', '-') : period.toLowerCase()}`;

/** Number of the approval, as any other is numbered. */
export const reviewNumber = (contract: string, period: string, attempt: number): string =>
  `${contract}.${reviewGate(period)}.${attempt}`;
