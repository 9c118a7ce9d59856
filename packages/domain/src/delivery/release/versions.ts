import { z } from 'zod';
import { rule } from '../../input/rule.ts';
import { compareParsed, type ParsedVersion, parseVersion, versionInText } from './version-order.ts';
import { parseRange } from './version-range.ts';

/** `1.3.0`, `V16.1` or `10.0 SP2`, kept as written. Build metadata after a `+` is refused, because it has no order. */
export const version = z
  .string(rule('release.versionQuoted'))
  .max(60)
  .refine((text) => parseVersion(text) !== undefined, {
    params: { code: 'version' },
    ...rule('release.versionFormat'),
  });

export const range = z
  .string(rule('release.rangeQuoted'))
  .trim()
  .min(1)
  .max(200)
  .refine((text) => parseRange(text) !== undefined, {
    params: { code: 'range' },
    ...rule('release.rangeFormat'),
  });

/** A pre-release is within a range like any other version. */
export const isWithin = (given: string, wanted: string): boolean => {
  const parsed = parseVersion(given);
  return parsed !== undefined && parseRange(wanted)?.(parsed) === true;
};

/** The version in a text such as `PostgreSQL 16.3 (Debian)`. Returns undefined if it has no number. */
export const platformVersion = (text: string): string | undefined => versionInText.exec(text)?.[0];

const mustParse = (text: string): ParsedVersion => {
  const parsed = parseVersion(text);
  if (!parsed) throw new TypeError(`Invalid version: ${text}`);
  return parsed;
};

/** Negative if `a` is older. @throws TypeError if either is not a version. */
export const compareVersions = (a: string, b: string): number => compareParsed(mustParse(a), mustParse(b));

/** `V7.4` is `7.4.0`. Takes any text, such as what a site prints. */
export const isSameVersion = (a: string, b: string): boolean =>
  a === b || ([a, b].every((text) => parseVersion(text)) && compareVersions(a, b) === 0);
