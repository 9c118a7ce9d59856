import { globSync } from 'node:fs';
import { join } from 'node:path';
import { IntlMessageFormat } from 'intl-messageformat';
import { expect, test } from 'vitest';
import { rules } from './en/rules/index.ts';
import type { Catalogue } from './translate.ts';

/** Every message of a language, by `file code`. */
const messagesIn = async (locale: string): Promise<Map<string, string>> => {
  const cwd = join(import.meta.dirname, '../..');
  const files = globSync([`messages/src/${locale}/**/*.ts`, `features/src/*/*/messages/${locale}.ts`], {
    cwd,
  });
  const messages = new Map<string, string>();
  for (const file of files.filter((name) => !name.endsWith('index.ts')))
    for (const [name, catalogue] of Object.entries<Catalogue>(await import(join(cwd, file))))
      for (const [code, text] of Object.entries(catalogue))
        messages.set(`${file.replace(new RegExp(`/${locale}\\b`), '')} ${name} ${code}`, text);
  return messages;
};

type Element = ReturnType<IntlMessageFormat['getAst']>[number];
const literal = 0;

const elementsOf = (elements: Element[]): Element[] =>
  elements.flatMap((one) => [
    one,
    ...('options' in one ? Object.values(one.options).flatMap(({ value }) => elementsOf(value)) : []),
  ]);

const parse = (text: string): Element[] =>
  elementsOf(new IntlMessageFormat(text, 'en', undefined, { ignoreTag: true }).getAst());

const parameters = (text: string): string =>
  [...new Set(parse(text).flatMap((one) => (one.type !== literal && 'value' in one ? one.value : [])))]
    .sort()
    .join();

/** Commands, identifiers and product names may stand alone; a sentence may not. */
const isEnglishSentence = (text: string): boolean =>
  !/\p{sc=Han}/u.test(text) &&
  parse(text).some((one) => one.type === literal && /^[A-Z][a-z]+( [a-z]+){2}/.test(one.value));

const faultOf = (english: string, chinese: string | undefined): string | undefined => {
  if (chinese === undefined) return 'missing';
  if (parameters(english) !== parameters(chinese)) return 'other parameters';
  return isEnglishSentence(chinese) ? 'not translated' : undefined;
};

test('every message parses, and has a Chinese text with the same parameters', async () => {
  const [english, chinese] = [await messagesIn('en'), await messagesIn('zh-CN')];
  expect(english.size).toBeGreaterThan(1_000);
  const faults = [...english].flatMap(([key, text]) => {
    const fault = faultOf(text, chinese.get(key));
    return fault ? [`${key}: ${fault}`] : [];
  });
  expect(faults).toEqual([]);
});

test('the check finds each kind of fault', () => {
  expect(faultOf('Ticket {no}', undefined)).toBe('missing');
  expect(faultOf('Ticket {no}', '工单 {id}')).toBe('other parameters');
  expect(faultOf('The ticket is closed', 'The ticket is closed')).toBe('not translated');
  expect(() => faultOf('Ticket {no', '工单')).toThrow();
});

test('the messages of workflow code need no formatter', () => {
  expect(
    Object.values<string>(rules).filter((text) => /[{}]|''/.test(text.replaceAll(/\{\w+\}/g, ''))),
  ).toEqual([]);
});
