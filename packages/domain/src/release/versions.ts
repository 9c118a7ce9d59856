/** Versions and ranges as npm reads them: https://semver.org and https://github.com/npm/node-semver#ranges */
import semver from 'semver';
import { z } from 'zod';
import { rule } from '../input/rule.ts';

/** `1.3.0`, as releases are numbered; a build's number behind a `+` does not distinguish two releases. */
export const version = z
  .string(rule('release.versionQuoted'))
  .max(60)
  .refine((text) => semver.valid(text) === text, {
    params: { code: 'version' },
    ...rule('release.versionFormat'),
  });

export const range = z
  .string(rule('release.rangeQuoted'))
  .trim()
  .min(1)
  .max(200)
  .refine((text) => semver.validRange(text) !== null, {
    params: { code: 'range' },
    ...rule('release.rangeFormat'),
  });

/** A candidate of a release counts among what stands around it. */
export const isWithin = (given: string, wanted: string): boolean =>
  semver.satisfies(given, wanted, { includePrerelease: true });

/** `16.3` or `PostgreSQL 16.3 (Debian)` as 16.3.0: platforms do not count in threes. Undefined where no number stands. */
export const platformVersion = (text: string): string | undefined => semver.coerce(text)?.version;

/** Negative where `a` is older. */
export const compareVersions = (a: string, b: string): number => semver.compare(a, b);
