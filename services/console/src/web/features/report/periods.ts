/** Report periods, in the contract's time zone. */

/** The quarter of a date (YYYY-MM-DD). */
export const quarterOf = (date: string): string =>
  `${date.slice(0, 4)}-Q${Math.ceil(Number(date.slice(5, 7)) / 3)}`;

const before = (quarter: string): string => {
  const [year = '', number = ''] = quarter.split('-Q');
  return number === '1' ? `${Number(year) - 1}-Q4` : `${year}-Q${Number(number) - 1}`;
};

/** Whole years have reports too, which determine the next fee. */
export const yearsOf = (quarters: readonly string[]): string[] => [
  ...new Set(quarters.map((quarter) => quarter.slice(0, 4))),
];

/** The quarters of the contract so far, newest first. */
export const quartersOf = ({ from, to }: { from: string; to: string }, today: string): string[] => {
  const first = quarterOf(from);
  const quarters: string[] = [];
  const latest = today < from ? from : today < to ? today : to;
  for (let next = quarterOf(latest); next >= first; next = before(next)) quarters.push(next);
  return quarters;
};
