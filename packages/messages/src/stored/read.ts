/**
 * Translates a finding that is stored as one English string: a check's evidence, a blocker's reason, a row's rejection.
 * Signatures and report hashes cover that string, so its code and parameters are recovered from the catalogue's template.
 */
import { localize } from '../localize.ts';
import { catalogue } from '../message.ts';
import type { Locale } from '../translate.ts';
import { replaceEvidence } from './legacy/evidence.ts';
import { legacy } from './legacy/index.ts';

type Template = { pattern: RegExp; anchor: string; length: number; inChinese: (values: string[]) => string };

/** Longer lines are data, not findings. */
const maxLength = 1_500;

const escaped = (text: string): string => text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');

const template = (
  parts: string[],
  valuePattern: (i: number) => string,
  inChinese: Template['inChinese'],
): Template => ({
  pattern: new RegExp(
    `^${parts.map((part, i) => (i > 0 ? valuePattern(i - 1) : '') + escaped(part)).join('')}$`,
  ),
  anchor: parts.reduce((longest, part) => (part.length > longest.length ? part : longest)),
  length: parts.join('').length,
  inChinese,
});

/** Only these parameters hold sentences. Any other holds a name or a value, and must not swallow the next sentence. */
const freeText =
  /^(why|detail|cause|evidence|reason|remedy|hint|alternative|allowed|steps|guard|limit|first|row)$/;

/** A template that begins with a name must not take the start of another sentence for it. */
const notProse = '(?![A-Z][a-z]+ [a-z]+ |there )';

const ofCatalogue = ([messageCode, text]: [string, string]): Template[] => {
  const split = text.replace(' {hint}', '{hint}').split(/\{(\w+)\}/);
  const parts = split
    .filter((_, i) => i % 2 === 0)
    .map((part) => part.replaceAll(/'([{}]+)'/g, '$1').replaceAll("''", "'"));
  const names = split.filter((_, i) => i % 2 === 1);
  if (/, (plural|select),/.test(text) || !/[a-z]{2}/.test(parts.join(''))) return [];
  // A phrase such as "{rows} rows of {table}" would match too much if its values could hold spaces.
  const isSentence = /[.?:]/.test(parts.join(''));
  const name = isSentence ? '((?:(?![.?] ).)*?)' : '([^\\s,]+)';
  return [
    template(
      parts,
      (i) => (freeText.test(names[i] ?? '') ? '(.*?)' : (parts[i] === '' ? notProse : '') + name),
      (values) => {
        const messageParams = Object.fromEntries(names.map((name, i) => [name, values[i] ?? '']));
        return localize({ message: text, messageCode, messageParams }, 'zh-CN');
      },
    ),
  ];
};

const ofLegacy = ([english, chinese]: readonly [string, string]): Template => {
  const parts = english.split('{}');
  const valuePattern = (i: number): string => {
    if (parts[i]?.endsWith('"')) return '([^"]*)';
    if (parts[i] === '') return `${notProse}((?:(?!: |; ).)+?)`;
    return parts[i + 1] === '' ? '((?:(?!: |; |\\.$).)+?)' : '(.+?)';
  };
  return template(parts, valuePattern, (values) => {
    let next = 0;
    return chinese.replaceAll(/\{(\d*)\}/g, (_, at: string) => values[at ? Number(at) - 1 : next++] ?? '');
  });
};

let templates: Template[] | undefined;

/** The most specific template comes first. */
const allTemplates = (): Template[] => {
  templates ??= [
    ...Object.entries<string>(catalogue)
      .flatMap(ofCatalogue)
      .sort((a, b) => b.length - a.length),
    ...legacy.map(ofLegacy),
  ];
  return templates;
};

const joints = /(?<=[.?]) |: |; |, or |, /g;
const chineseJoints: Record<string, string> = {
  ' ': '',
  ': ': '：',
  '; ': '；',
  ', or ': '，或',
  ', ': '，',
};

/** What precedes a colon may be the name or path of a table or column. */
const isName = (text: string, joint: string): boolean => joint === ': ' && /^[\p{L}\p{N}_.$/-]+$/u.test(text);

/** Undefined unless the whole line is known. */
const translateLine = (line: string): string | undefined => {
  const seen = new Map<string, string | undefined>();
  const value = (text: string): string => (text.includes(' ') && whole(text.trim())) || text;
  const sentence = (text: string): string | undefined => {
    for (const { anchor, pattern, inChinese } of allTemplates()) {
      const found = text.includes(anchor) && pattern.exec(text);
      if (found) return inChinese(found.slice(1).map(value));
    }
    return undefined;
  };
  const sequence = (text: string, accepts: (joint: string, first: string) => boolean): string | undefined => {
    for (const { 0: joint, index } of text.matchAll(joints)) {
      const before = text.slice(0, index);
      if (!accepts(joint, before)) continue;
      const first = sentence(before) ?? (isName(before, joint) ? before : undefined);
      const rest = first && whole(text.slice(index + joint.length));
      if (rest) return `${first}${chineseJoints[joint]}${rest}`;
    }
    return undefined;
  };
  const whole = (text: string): string | undefined => {
    if (!seen.has(text)) {
      seen.set(text, undefined);
      const replaced = replaceEvidence(text);
      seen.set(
        text,
        sequence(text, (joint, first) => isName(first, joint)) ??
          sentence(text) ??
          sequence(text, () => true) ??
          (replaced !== text && !/[a-z] [a-z]/i.test(replaced) ? replaced : undefined),
      );
    }
    return seen.get(text);
  };
  return line.length > maxLength ? undefined : whole(line);
};

/** A line that is not known stays whole in English. */
export const storedIn = (locale: Locale, text: string): string =>
  locale === 'en'
    ? text
    : text
        .split('\n')
        .map((line) => translateLine(line) ?? line)
        .join('\n');
