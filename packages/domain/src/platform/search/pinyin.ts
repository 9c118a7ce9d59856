/// <reference path="./dictionaries.d.ts" />
import dictionary from 'pinyin-pro/dist/esm/data/dict1.mjs';

const withoutTones = (text: string): string =>
  text.normalize('NFD').replaceAll('u\u0308', 'v').replace(/\p{M}/gu, '');

const cache = new Map<string, string[]>();

/** 吕 is typed lv or lu, and is Lyu in a passport. */
const readingsOf = (character: string): string[] => {
  const known = cache.get(character);
  if (known) return known;
  const syllables = withoutTones(dictionary.get(character) ?? character).split(' ');
  const readings = [
    ...new Set(syllables.flatMap((one) => ['v', 'u', 'yu'].map((vowel) => one.replace('v', vowel)))),
  ];
  cache.set(character, readings);
  return readings;
};

/** The first two or more characters of `run`, if their syllables are exactly `letters`. */
const spelledStart = (run: string, letters: string): string | undefined => {
  let ends = [0];
  for (let i = 0; i < run.length && ends.length > 0; i += 1) {
    const readings = readingsOf(run.charAt(i));
    ends = [
      ...new Set(
        ends.flatMap((at) =>
          readings.filter((one) => letters.startsWith(one, at)).map((one) => at + one.length),
        ),
      ),
    ];
    if (i > 0 && ends.includes(letters.length)) return run.slice(0, i + 1);
  }
  return undefined;
};

const hasInitials = (run: string, letters: string): boolean =>
  run.length === letters.length &&
  [...run].every((character, i) => readingsOf(character).some((one) => one[0] === letters[i]));

/** Returns a function that finds what `typed` spells in a name: two or more syllables, or the initials of all of it. */
export const pinyinMatcher = (typed: string): ((name: string) => string | undefined) => {
  const letters = withoutTones(typed.toLowerCase()).replace(/[\s.'-]/g, '');
  return (name) => {
    for (const run of name.match(/\p{sc=Han}{2,}/gu) ?? []) {
      if (hasInitials(run, letters)) return run;
      for (let from = 0; from < run.length - 1; from += 1) {
        const mayStart = readingsOf(run.charAt(from)).some((one) => letters.startsWith(one));
        const found = mayStart && spelledStart(run.slice(from), letters);
        if (found) return found;
      }
    }
    return undefined;
  };
};
