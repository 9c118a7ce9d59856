import { parseDocument } from 'yaml';
import { planHash } from './hash.ts';
import type { Plan } from './rules.ts';

const textWith = (text: string, key: keyof Plan, value: string | string[] | undefined): string => {
  const document = parseDocument(text);
  if (value === undefined) document.delete(key);
  else document.set(key, value);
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
  return { ...given, plan, hash: planHash(plan), text: textWith(given.text, 'replaces', replaces) };
};

/** Adds tables to `existingRows`, in the same way. */
export const withExistingRows = <Given extends { plan: Plan; text: string; hash: string }>(
  given: Given,
  tables: readonly string[],
): Given => {
  const before = given.plan.existingRows ?? [];
  if (tables.every((table) => before.includes(table))) return given;
  const existingRows = [...new Set([...before, ...tables])];
  const plan = { ...given.plan, existingRows };
  return { ...given, plan, hash: planHash(plan), text: textWith(given.text, 'existingRows', existingRows) };
};
