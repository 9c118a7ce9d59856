/**
 * Reads a finding that is stored as English without a code: one of an earlier release, or one built with `english()`.
 * Its code and parameters are recovered from the catalogue's template.
 */
import type { Surface } from '../localize.ts';
import type { Locale } from '../translate.ts';
import { replaceEvidence } from './legacy/evidence.ts';
import { allTemplates, variantTemplates } from './templates.ts';

/** Longer lines are data, not findings. */
const maxLength = 1_500;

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
const translateLine = (line: string, surface: Surface): string | undefined => {
  const seen = new Map<string, string | undefined>();
  const value = (text: string): string => (text.includes(' ') && whole(text.trim())) || text;
  const sentence = (text: string): string | undefined => {
    for (const { anchor, pattern, render } of allTemplates()) {
      const found = text.includes(anchor) && pattern.exec(text);
      if (found) return render(found.slice(1).map(value), 'zh-CN', surface);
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

/** No template matches a sentence that was clipped, so one that has come as far as a command is left out. */
const withoutClippedCommand = (text: string): string => {
  const start = text.lastIndexOf('. ') + 2;
  return start > 1 && text.endsWith('…') && text.includes('`perennial ', start)
    ? `${text.slice(0, start)}…`
    : text;
};

/** Replaces each English message in `text` that has a console variant. The rest stays as it is. */
export const withConsoleVariants = (text: string): string =>
  withoutClippedCommand(
    variantTemplates().reduce(
      (result, { anchor, pattern, render }) =>
        result.includes(anchor)
          ? result.replace(pattern, (_, ...values: string[]) => render(values, 'en', 'console'))
          : result,
      text,
    ),
  );

/** A line that is not known stays whole in English. */
export const storedIn = (locale: Locale, text: string, surface: Surface = 'api'): string => {
  const shown =
    locale === 'en'
      ? text
      : text
          .split('\n')
          .map((line) => translateLine(line, surface) ?? line)
          .join('\n');
  return surface === 'console' ? withConsoleVariants(shown) : shown;
};
