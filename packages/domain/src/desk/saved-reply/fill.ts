import type { FieldSources } from '../ticket/context/rules.ts';

export const replyVariables = [
  'requester',
  'agent',
  'ticket',
  'title',
  'customer',
  'site',
  'module',
] as const;
export type ReplyValues = Record<(typeof replyVariables)[number], string>;

const placeholder = /\{\{\s*([^{}]*?)\s*\}\}/g;

const variableNamed = (name: string) => replyVariables.find((one) => one === name);

/** Replaces each `{{variable}}` once; a value is never read as a template. Unknown names stay as they are. */
export const fillReply = (text: string, values: ReplyValues): string =>
  text.replace(placeholder, (whole, name: string) => {
    const variable = variableNamed(name);
    return variable ? values[variable] : whole;
  });

export const unknownVariables = (text: string): string[] =>
  [...text.matchAll(placeholder)].flatMap(([whole, name = '']) => (variableNamed(name) ? [] : [whole]));

/** Splits a list that was typed with Latin or Chinese commas. */
export const commaSeparated = (text = ''): string[] =>
  text
    .split(/[,，]/)
    .map((one) => one.trim())
    .filter(Boolean);

/** The value of `{{site}}` or `{{module}}`. It is empty for a default, which the customer would read as a fact. */
export const knownName = (
  { sources }: { sources?: FieldSources },
  field: 'site' | 'module',
  name = '',
): string => (sources?.[field] === 'unknown' ? '' : name);
