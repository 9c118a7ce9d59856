import { parseDocument } from 'yaml';
import { planHash } from './hash.ts';
import type { Plan } from './rules.ts';

const textWith = (text: string, replaces: string | undefined): string => {
  const document = parseDocument(text);
  if (replaces === undefined) document.delete('replaces');
  else document.set('replaces', replaces);
  return text.trimStart().startsWith('{')
    ? JSON.stringify(document, null, 2)
    : document.toString({ lineWidth: 0 });
};

/** Sets or removes `replaces`, also in the plan's text, which keeps its comments. */
export const withReplaces = <Given extends { plan: Plan; text: string; hash: string }>(
  given: Given,
  replaces: string | undefined,
): Given => {
  const { replaces: before, ...rest } = given.plan;
  if (before === replaces) return given;
  const plan = replaces === undefined ? rest : { ...rest, replaces };
  return { ...given, plan, hash: planHash(plan), text: textWith(given.text, replaces) };
};
