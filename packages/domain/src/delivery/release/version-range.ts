/**
 * npm's ranges (https://github.com/npm/node-semver#ranges), with vendors' versions as bounds. As `7.4` covers `7.4.25`
 * there, every bound covers the versions that extend it.
 */
import semver from 'semver';
import { compareParsed, type ParsedVersion, parseVersion, toSemver } from './version-order.ts';

type Test = (version: ParsedVersion) => boolean;

const semverTest = (range: string): Test | undefined =>
  semver.validRange(range) === null
    ? undefined
    : (version) => semver.satisfies(toSemver(version), range, { includePrerelease: true });

/** Compares only the parts that the bound has. */
const compareToBound = (version: ParsedVersion, bound: ParsedVersion): number => {
  const hasSuffix = Boolean(bound.prerelease) || bound.updates.length > 0;
  const numbers = hasSuffix ? version.numbers : version.numbers.slice(0, bound.numbers.length);
  return compareParsed(
    { ...version, numbers, updates: version.updates.slice(0, bound.updates.length) },
    bound,
  );
};

const acceptedOrders: Record<string, number[]> = {
  '<': [-1],
  '<=': [-1, 0],
  '=': [0],
  '>=': [0, 1],
  '>': [1],
};

const vendorTest = (term: string): Test | undefined => {
  const [, operator = '=', text = ''] = /^([<>]=?|[=^~])?(.*?)(?:\.[x*])*$/i.exec(term) ?? [];
  const bound = parseVersion(text);
  if (!bound) return undefined;
  const { numbers, prerelease, updates } = bound;
  const series = semverTest(`${operator}${prerelease ? toSemver(bound) : numbers.slice(0, 3).join('.')}`);
  if (!series || (numbers.length <= 3 && updates.length === 0)) return series;
  const orders = acceptedOrders[operator];
  if (orders) return (version) => orders.includes(compareToBound(version, bound));
  return (version) => series(version) && compareToBound(version, bound) >= 0;
};

const allOf = (text: string): Test | undefined => {
  const terms = text
    .trim()
    .replaceAll(/\s+/g, ' ')
    .replace(/^(.+) - (.+)$/, '>=$1 <=$2')
    .replaceAll(/([<>=^~a-wyz]) (?=v?\d)/gi, '$1')
    .split(/ (?=[<>=^~*]|v?\d)/i);
  const tests = terms.map((term) => semverTest(term) ?? vendorTest(term));
  return tests.every((test) => test !== undefined)
    ? (version) => tests.every((test) => test(version))
    : undefined;
};

/** Returns undefined if the text is not a range. */
export const parseRange = (text: string): Test | undefined => {
  const tests = text.split('||').map((part) => semverTest(part) ?? allOf(part));
  return tests.every((test) => test !== undefined)
    ? (version) => tests.some((test) => test(version))
    : undefined;
};
