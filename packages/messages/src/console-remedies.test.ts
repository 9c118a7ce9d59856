import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forConsole } from './console-remedies.ts';
import { localize } from './localize.ts';
import { catalogue, msg } from './message.ts';
import { type Catalogue, format, locales } from './translate.ts';

const command =
  /\bperennial [a-z]|\/v1\/|(?<![\w-])--[a-z]|`(migrate|upgrade|monitor|site) [a-z]|\bCLI\b|command line|(用|在|通过)命令行|API[:：]/;

/** Only the CLI imports tickets or connects a bucket, and only the holder of such a key gets these errors. */
const neverInConsole = /^(ticketImport\.|attachment\.bucketRefused$|auth\.setupKey$|email\.keyOnly$)/;

test.each(locales)('no error or finding sends a console user to the CLI or the API (%s)', (locale) => {
  const faults = Object.entries<string>(catalogue).flatMap(([messageCode, template]) => {
    const messageParams = Object.fromEntries([...template.matchAll(/\{(\w+)/g)].map(([, name]) => [name, 7]));
    const text = localize(
      { message: format(template, 'en', messageParams), messageCode, messageParams },
      locale,
    );
    const shown = forConsole(text);
    if (!command.test(text)) expect(shown).toBe(text);
    return command.test(shown) && !neverInConsole.test(messageCode) ? `${messageCode}: ${shown}` : [];
  });
  expect(faults).toEqual([]);
});

test.each(locales)('no text of a page does (%s)', async (locale) => {
  const cwd = join(import.meta.dirname, '../..');
  const files = globSync(
    [`messages/src/${locale}/{console,pages,labels,records}/*.ts`, `features/src/*/messages/**/${locale}.ts`],
    { cwd },
  );
  const texts: string[] = [];
  for (const file of files)
    for (const [name, messages] of Object.entries<Catalogue>(await import(join(cwd, file))))
      if (!['help', 'cli', 'errors'].includes(name)) texts.push(...Object.values(messages));
  expect(texts.length).toBeGreaterThan(1_000);
  expect(texts.filter((text) => command.test(text))).toEqual([]);
});

test('the CLI keeps its command, and the console names a page', () => {
  const text = localize(msg('recovery.noPolicy', { site: 'suzhou' }), 'zh-CN');
  expect(text).toMatch(command);
  expect(forConsole(text)).toBe('站点 suzhou 尚无备份策略，请先在“备份”页面设置。');
});
