import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { consoleVariants } from './en/console-variants.ts';
import { localizeFindings } from './findings.ts';
import { localize } from './localize.ts';
import { catalogue, english, type Message, msg } from './message.ts';
import { legacy } from './stored/legacy/index.ts';
import { storedIn } from './stored/read.ts';
import { type Catalogue, format, locales } from './translate.ts';

const command =
  /\bperennial [a-z]|\/v1\/|(?<![\w-])--[a-z]|`(migrate|upgrade|monitor|site) [a-z]|\bCLI\b|command line|(用|在|通过)命令行|API[:：]/;

/** Only the CLI maps columns, imports attachments or connects a bucket, and only the holder of such a key gets these errors. */
const neverInConsole = /^(ticketImport\.|attachment\.bucketRefused$|auth\.setupKey$|email\.keyOnly$)/;

const messages = Object.entries<string>(catalogue).map(([messageCode, template]): Message => {
  const messageParams = Object.fromEntries([...template.matchAll(/\{(\w+)/g)].map(([, name]) => [name, 7]));
  return { message: format(template, 'en', messageParams).trim(), messageCode, messageParams };
});
const withVariant = messages.filter(({ messageCode }) => Object.hasOwn(consoleVariants, messageCode));

test.each(locales)('no error or finding sends a console user to the CLI or the API (%s)', (locale) => {
  const faults = messages.flatMap((one) => {
    const shown = localize(one, locale, 'console');
    if (!withVariant.includes(one)) expect(shown).toBe(localize(one, locale));
    return command.test(shown) && !neverInConsole.test(one.messageCode) ? `${one.messageCode}: ${shown}` : [];
  });
  expect(faults).toEqual([]);
});

test.each(locales)('no finding of an earlier release does (%s)', (locale) => {
  const shown = legacy.map(([stored]) => storedIn(locale, stored.replaceAll('{}', '7'), 'console'));
  expect(shown.filter((text) => command.test(text))).toEqual([]);
});

test.each(locales)('no text of a page does (%s)', async (locale) => {
  const cwd = join(import.meta.dirname, '../..');
  const files = globSync(
    [
      `messages/src/${locale}/{console,pages,labels,records}/*.ts`,
      `features/src/*/*/messages/**/${locale}.ts`,
    ],
    { cwd },
  );
  const texts: string[] = [];
  for (const file of files)
    for (const [name, messages] of Object.entries<Catalogue>(await import(join(cwd, file))))
      if (!['help', 'cli', 'errors'].includes(name)) texts.push(...Object.values(messages));
  expect(texts.length).toBeGreaterThan(1_000);
  expect(texts.filter((text) => command.test(text))).toEqual([]);
});

test('each variant replaces a message that names a command', () => {
  const needed = withVariant.filter((one) => locales.some((locale) => command.test(localize(one, locale))));
  expect(needed.map(({ messageCode }) => messageCode).sort()).toEqual(Object.keys(consoleVariants).sort());
});

test.each(locales)('a message that was stored without its code gets the same variant (%s)', (locale) => {
  expect(withVariant.map(({ message }) => storedIn(locale, message, 'console'))).toEqual(
    withVariant.map((one) => localize(one, locale, 'console')),
  );
});

test('the CLI keeps its command, and the console names a page', () => {
  const message = msg('recovery.noPolicy', { site: 'suzhou' });
  expect(localize(message, 'zh-CN')).toMatch(command);
  expect(localize(message, 'zh-CN', 'console')).toBe('站点 suzhou 尚无备份策略，请先在“备份”页面设置。');
});

test('a remedy gets its variant inside another message, an unknown text and an old warning', () => {
  const remedy = msg('quarantine.overall.remedy');
  const response = {
    findings: [msg('list.sentences', { sentences: [msg('verify.allMatch'), remedy] })],
    blockers: [{ reason: `ORA-1 at x. ${remedy.message}` }],
    backOut: { reason: `smoke: ${remedy.message}` },
    items: [{ remedy: remedy.message, zh: { remedy: localize(remedy, 'zh-CN') } }],
  };
  const shown =
    'See why on the Quarantine tab, then correct the mapping or raise quarantine.maxPercent with “Edit plan”.';
  expect(localizeFindings(response, 'en', 'console')).toMatchObject({
    findings: [{ message: `${english('verify.allMatch')} ${shown}` }],
    blockers: [{ reason: `ORA-1 at x. ${shown}` }],
    backOut: { reason: `smoke: ${shown}` },
    items: [{ remedy: shown }],
  });
  const chinese = '请在“隔离区”标签页查看原因，再用“修改方案”修正映射或调高 quarantine.maxPercent。';
  expect(localizeFindings(response, 'zh-CN', 'console')).toMatchObject({
    findings: [{ message: `校验和全部一致。${chinese}` }],
    blockers: [{ reason: `ORA-1 at x. ${shown}` }],
    items: [{ remedy: chinese }],
  });
});

test('a remedy that was clipped after its command is left out', () => {
  const clipped = `No rows. ${english('smoke.noRows.remedy').slice(0, -8)}…`;
  expect(storedIn('en', clipped)).toMatch(command);
  expect(storedIn('en', clipped, 'console')).toBe('No rows. …');
});
