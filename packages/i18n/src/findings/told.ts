/**
 * What checks find is written down in English, where it was found: figures and names stand in the middle of sentences. Here
 * the same is said to readers of Chinese.
 */
import type { Locale } from '@perennial/messages/translate';
import { catalogued } from './catalogued.ts';
import { connections } from './connections.ts';
import { entered } from './entered.ts';
import { replaceEvidence } from './evidence.ts';
import { fields } from './fields.ts';
import { planCheck } from './plan-check.ts';
import { refusals } from './refusals.ts';
import { rows } from './rows.ts';
import { run } from './run.ts';
import { sites } from './sites.ts';
import { refusalsOfUpgrades } from './upgrade-refusals.ts';

type Sentence = { pattern: RegExp; chinese: string };

const escaped = (text: string): string => text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** In quotes stands a name; anything else ends where the next sentence begins. */
const sentenceOf = ([english, chinese]: readonly [string, string]): Sentence => {
  const parts = english.split('{}');
  const pattern = parts
    .map((part, i) => {
      if (i === parts.length - 1) return escaped(part);
      return (
        escaped(part) +
        (part.endsWith('"') ? '([^"]*)' : part === '' || parts[i + 1] === '' ? '((?:(?!: |; ).)+?)' : '(.+?)')
      );
    })
    .join('');
  let next = 0;
  const numbered = chinese.replaceAll('{}', () => {
    next += 1;
    return `{${next}}`;
  });
  return { pattern: new RegExp(`^${pattern}$`, 's'), chinese: numbered };
};

const sentences: readonly Sentence[] = [
  ...catalogued,
  ...fields,
  ...connections,
  ...entered,
  ...planCheck,
  ...rows,
  ...run,
  ...refusals,
  ...refusalsOfUpgrades,
  ...sites,
].map(sentenceOf);

const exactly = (text: string): string | undefined => {
  for (const { pattern, chinese } of sentences) {
    const found = pattern.exec(text);
    if (found) return chinese.replaceAll(/\{(\d+)\}/g, (_, at: string) => known(found[Number(at)] ?? ''));
  }
  return undefined;
};

const joints = [
  [': ', '：'],
  ['; ', '；'],
  [', or ', '，或'],
  [', ', '，'],
] as const;

/** What stands before a colon may be the name of a table or a column. */
const isName = (text: string, joint: string): boolean => joint === ': ' && /^[\w.$-]+$/.test(text);

/** Several sentences in one line: undefined unless each is known. */
const whole = (text: string): string | undefined => {
  const one = exactly(text);
  if (one !== undefined) return one;
  for (const [english, chinese] of joints)
    for (let at = text.indexOf(english); at > 0; at = text.indexOf(english, at + 1)) {
      const before = text.slice(0, at);
      const first = exactly(before) ?? (isName(before, english) ? before : undefined);
      const rest = first === undefined ? undefined : whole(text.slice(at + english.length));
      if (rest !== undefined) return `${first}${chinese}${rest}`;
    }
  return undefined;
};

const known = (text: string): string => whole(text) ?? replaceEvidence(text);

/** What no sentence here knows stays as it was found. */
export const findingIn = (locale: Locale, text: string): string =>
  locale === 'en' ? text : (whole(text) ?? replaceEvidence(text));
