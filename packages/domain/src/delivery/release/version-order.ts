/** Reads and orders versions as vendors write them. A semantic version keeps the order of https://semver.org. */
import semver from 'semver';

export type ParsedVersion = {
  numbers: number[];
  /** As in a semantic version: `rc.1`. */
  prerelease?: string;
  /** The rank and the number of each update, in turn: `SP2 HF1`. */
  updates: number[];
};

/** From the smallest kind of update to the largest, so `10.0 HF9` is older than `10.0 SP1`. */
const updateKinds = [
  ['build'],
  ['hf', 'hotfix', 'p', 'pl', 'patch'],
  ['u', 'cu', 'update', 'fp'],
  ['sp'],
  ['r'],
];
const update = `[ ._-]?(${updateKinds.flat().join('|')}) ?(\\d{1,15})`;
const onlyUpdates = new RegExp(`^(${update})*$`, 'i');
export const versionInText = new RegExp(`\\d{1,15}(\\.\\d{1,15}){0,5}(${update})*`, 'i');

export const parseVersion = (text: string): ParsedVersion | undefined => {
  const [, digits, suffix = ''] = /^v?(\d{1,15}(?:\.\d{1,15}){0,5})(.*)$/i.exec(text) ?? [];
  const strict = semver.parse(text);
  if (strict?.version === text.replace(/^v/, ''))
    return {
      numbers: [strict.major, strict.minor, strict.patch],
      prerelease: strict.prerelease.join('.'),
      updates: [],
    };
  if (digits === undefined) return undefined;
  const numbers = digits.split('.').map(Number);
  if (onlyUpdates.test(suffix)) {
    const updates = [...suffix.toLowerCase().matchAll(new RegExp(update, 'g'))].flatMap(
      ([, kind = '', number]) => [1 + updateKinds.findIndex((kinds) => kinds.includes(kind)), Number(number)],
    );
    return { numbers, updates };
  }
  const [, stage, number = 0] = /^[ .-]?(alpha|beta|rc)(?:[ .]?(\d{1,15}))?$/i.exec(suffix) ?? [];
  return stage === undefined
    ? undefined
    : { numbers, prerelease: `${stage.toLowerCase()}.${Number(number)}`, updates: [] };
};

/** The first three numbers, with the pre-release. */
export const toSemver = ({ numbers: [major = 0, minor = 0, patch = 0], prerelease }: ParsedVersion): string =>
  `${major}.${minor}.${patch}${prerelease ? `-${prerelease}` : ''}`;

/** A missing number counts as zero. */
const compareNumbers = (a: number[], b: number[]): number =>
  Array.from({ length: Math.max(a.length, b.length) }, (_, i) => Math.sign((a[i] ?? 0) - (b[i] ?? 0))).find(
    Boolean,
  ) ?? 0;

export const compareParsed = (a: ParsedVersion, b: ParsedVersion): number =>
  compareNumbers(a.numbers, b.numbers) ||
  semver.compare(toSemver(a), toSemver(b)) ||
  compareNumbers(a.updates, b.updates);
