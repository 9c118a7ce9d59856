import type { DateRange } from '@perennial/domain/time/rules';

/** A year or a span of years, unless it is part of a number such as QM-2026-001, 〔2026〕12号 or 第2026号. */
const years =
  /(?<![a-z\d][-_/.]?|[#第])(FY)?(20\d\d)(?:([-–—~～/至])(20\d\d))?(?![-_/.]?[a-z\d]|[〕\]】)）]?\s*第?\s*\d*\s*号)/gi;

/** Moves the years of the term. A contract number stays, because only the vendor can assign the next one. */
export const renewedTitle = (title: string, old: DateRange, next: DateRange): string => {
  const [from, to] = [next.from.slice(0, 4), next.to.slice(0, 4)];
  return title.replace(years, (text, prefix: string | undefined, first: string, dash?: string) => {
    if (old.from.startsWith(first))
      return [prefix, from, ...(dash && from !== to ? [dash, to] : [])].join('');
    return !dash && old.to.startsWith(first) ? text.replace(first, to) : text;
  });
};
