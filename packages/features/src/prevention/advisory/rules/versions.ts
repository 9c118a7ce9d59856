/** The version order of each ecosystem. A comparison is undefined if either text is not one of its versions. */
import semver from 'semver';

export type Compare = (a: string, b: string) => number | undefined;

type Part = number | string;

/** Compares by keys of numbers and words. A missing part is 0, and a word sorts after 0 and before any other number. */
const byKey =
  (keyOf: (version: string) => Part[] | undefined): Compare =>
  (a, b) => {
    const [left, right] = [keyOf(a), keyOf(b)];
    if (!left || !right) return undefined;
    const rank = (part: Part): number => (typeof part === 'string' ? 0.5 : part);
    for (let i = 0; i < Math.max(left.length, right.length); i += 1) {
      const [x, y] = [left[i] ?? 0, right[i] ?? 0];
      if (x !== y) return rank(x) === rank(y) ? (x < y ? -1 : 1) : Math.sign(rank(x) - rank(y));
    }
    return 0;
  };

/** The dotted numbers, padded so that what follows them lines up. */
const release = (text = ''): number[] => {
  const parts = text.split('.').map(Number);
  return Array.from({ length: Math.max(10, parts.length) }, (_, i) => parts[i] ?? 0);
};

export const numeric: Compare = byKey((text) =>
  /^v?\d+(\.\d+)*$/.test(text) ? release(text.replace('v', '')) : undefined,
);

const asSemver = (text: string): string | null =>
  semver.valid(/^v?\d+\.\d+$/.test(text) ? `${text}.0` : text);

export const semantic: Compare = (a, b) => {
  const [left, right] = [asSemver(a), asSemver(b)];
  return left && right ? semver.compare(left, right) : numeric(a, b);
};

const pep440Form =
  /^v?(?:(\d+)!)?(\d+(?:\.\d+)*)(?:[-_.]?(alpha|beta|preview|pre|rc|a|b|c)[-_.]?(\d*))?(?:-(\d+)|[-_.]?(?:post|rev|r)[-_.]?(\d*))?(?:[-_.]?dev[-_.]?(\d*))?(?:\+[a-z\d._-]+)?$/;

/** https://peps.python.org/pep-0440/, ignoring the local part. */
export const pep440: Compare = byKey((text) => {
  const match = pep440Form.exec(text.toLowerCase());
  if (!match) return undefined;
  const [, epoch = 0, numbers, pre, preNumber = 0, implicit, post = implicit, dev] = match;
  const final = post === undefined && dev !== undefined ? -4 : 0;
  const stage = pre === undefined ? final : pre.startsWith('a') ? -3 : pre.startsWith('b') ? -2 : -1;
  return [epoch, ...release(numbers), stage, preNumber, post ?? -1, dev ?? Number.POSITIVE_INFINITY].map(
    Number,
  );
});

/** Numbers followed by qualifiers. `rankOf` returns undefined for a qualifier whose place is not known. */
const qualified = (rankOf: (word: string) => Part | undefined): Compare =>
  byKey((text) => {
    const [, numbers, rest = ''] = /^v?(\d+(?:\.\d+)*)([a-z\d._-]*)(?:\+.*)?$/.exec(text.toLowerCase()) ?? [];
    const parts = (rest.match(/\d+|[a-z]+/g) ?? []).map((part) =>
      /\d/.test(part) ? Number(part) : rankOf(part),
    );
    return numbers !== undefined && parts.every((part) => part !== undefined)
      ? [...release(numbers), ...parts]
      : undefined;
  });

const ranks = (table: Record<string, number>) => new Map(Object.entries(table));
const preReleases = { alpha: -6, a: -6, beta: -5, b: -5, rc: -2 };
const mavenRanks = ranks({
  ...preReleases,
  milestone: -4,
  m: -4,
  cr: -2,
  snapshot: -1,
  ga: 0,
  final: 0,
  release: 0,
  sp: 0.25,
});
const composerRanks = ranks({ ...preReleases, dev: -7, stable: 0, patch: 0.25, pl: 0.25, p: 0.25 });
const gemRanks = ranks({ ...preReleases, a: -7, b: -5.5, pre: -4, preview: -3 });

export const maven: Compare = qualified((word) => mavenRanks.get(word) ?? word);
export const composer: Compare = qualified((word) => composerRanks.get(word));
export const rubyGems: Compare = qualified((word) => gemRanks.get(word));

/** Up to four numbers, then a pre-release as in SemVer, without regard to case. */
export const nuGet: Compare = (a, b) => {
  const [left, right] = [a, b].map((text) => /^([\d.]+)(-[^+]+)?(?:\+.*)?$/.exec(text.toLowerCase()));
  const order = numeric(left?.[1] ?? '', right?.[1] ?? '');
  return order === 0 ? semantic(`0.0.0${left?.[2] ?? ''}`, `0.0.0${right?.[2] ?? ''}`) : order;
};

/** A tilde sorts before the end of the text, and letters before other characters. */
const weightOf = (char: string): number =>
  char === '~' ? -1 : char.charCodeAt(0) + (/[a-z]/i.test(char) ? 0 : 256);

const debianPart: Compare = byKey((text) =>
  [...text.matchAll(/(\D*)(\d*)/g)].flatMap(([, letters = '', digits]) => [
    ...[...letters].map(weightOf),
    0,
    Number(digits),
  ]),
);

/** https://www.debian.org/doc/debian-policy/ch-controlfields.html#version */
export const debian: Compare = (a, b) => {
  const [left, right] = [a, b].map((text) => /^(?:(\d+):)?(\d[\w.+~:-]*?)(?:-([\w.+~]+))?$/.exec(text));
  if (!left || !right) return undefined;
  return [1, 2, 3].map((i) => debianPart(left[i] ?? '', right[i] ?? '')).find((order) => order !== 0) ?? 0;
};

const alpineRanks = ranks({ alpha: -4, beta: -3, pre: -2, rc: -1, cvs: 1, svn: 2, git: 3, hg: 4, p: 5 });

/** Numbers, a letter, suffixes and a revision, such as `1.1.1q-r0` or `9.3_p2-r1`. */
export const alpine: Compare = byKey((text) => {
  const [, numbers, letter = 0, rest = '', revision = 0] =
    /^(\d+(?:\.\d+)*)([a-z])?((?:_[a-z]+\d*)*)(?:-r(\d+))?$/.exec(text) ?? [];
  const suffixes = [...rest.matchAll(/_([a-z]+)(\d*)/g)].flatMap(([, word = '', digits]) => [
    alpineRanks.get(word),
    Number(digits),
  ]);
  if (numbers === undefined || !suffixes.every((part) => part !== undefined)) return undefined;
  return [...release(numbers), letter, ...suffixes, 0, Number(revision)];
});

/** In ascending order: a tilde, the end of the text, a caret, letters, a number. */
const rpmPart: Compare = byKey((text) =>
  (text.match(/\d+|[a-z]+|[~^]/gi) ?? []).map((part) => {
    if (/\d/.test(part)) return Number(part) + 1;
    return part === '~' ? -1 : part === '^' ? 0.25 : part;
  }),
);

/** Advisories and SBOMs often omit the epoch, so it counts only if both versions have one. */
export const rpm: Compare = (a, b) => {
  const [left, right] = [a, b].map((text) => /^(?:(\d+):)?(\d[\w.+~^]*)(?:-([\w.+~^]+))?$/.exec(text));
  if (!left || !right) return undefined;
  const parts = left[1] && right[1] ? [1, 2, 3] : [2, 3];
  return parts.map((i) => rpmPart(left[i] ?? '', right[i] ?? '')).find((order) => order !== 0) ?? 0;
};
