import type { DateRange } from '@perennial/domain/time/rules';

/** A year or a span of years, unless it is part of a number such as QM-2026-001, 〔2026〕12号 or 第2026号. */
const years =
  /(?<![a-z\d][-_/.]?|[#第])(FY)?(20\d\d)(?:([-–—~～/至])(20\d\d))?(?![-_/.]?[a-z\d]|[〕\]】)）]?\s*第?\s*\d*\s*号)/gi;

/** 启明〔2026〕12号, 第12号, QM-2026-001, HT20260401 or 2026-001, but not 2026-2027, FY2026, ISO9001, U8 or a date. */
const contractNumber =
  /\p{Script=Han}{0,4}[〔[【]20\d\d[〕\]】]第?\d+号|第[\w-]+号|(?<![\w/.-])(?!(?:FY)?20\d\d(?:[-/]20\d\d|-\d\d-\d\d)?(?![\w/-])|ISO)(?=[\w/-]*\d{3})(?:[A-Z]{2}[\w/-]+|\w+[-/][\w/-]+|\d{6,})/gu;

const withoutNumber = (title: string): string =>
  title
    .replace(contractNumber, '')
    .replace(/[(（]\s*[)）]|\s+(?=[\s:])/g, '')
    .trim();

/** Moves the years of the term, and drops the old contract's number: only the vendor can assign the next one. */
export const renewedTitle = (title: string, old: DateRange, next: DateRange): string => {
  const [from, to] = [next.from.slice(0, 4), next.to.slice(0, 4)];
  return (withoutNumber(title) || old.from.slice(0, 4)).replace(
    years,
    (text, prefix: string | undefined, first: string, dash?: string) => {
      if (old.from.startsWith(first))
        return [prefix, from, ...(dash && from !== to ? [dash, to] : [])].join('');
      return !dash && old.to.startsWith(first) ? text.replace(first, to) : text;
    },
  );
};
