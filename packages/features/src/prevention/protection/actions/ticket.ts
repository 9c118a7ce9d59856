/** What the tickets of backups, drills, security reviews and advisories say. */

import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import { defineMessages, type Locale, type Translate } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Finding } from '../../../desk/ticket/actions/finding.ts';
import { mail as en } from '../messages/en.ts';
import { mail as zhCN } from '../messages/zh-CN.ts';

export const protectionTexts = defineMessages(en, zhCN);

export type Text = (t: Translate<typeof en>) => string;

export const bilingual = (text: Text, between = ' / '): string =>
  `${text(protectionTexts('zh-CN'))}${between}${text(protectionTexts('en'))}`;

export const systemScope = (tenant: string): Scope => ({
  tenant,
  actor: systemActor,
  requestId: 'protection',
});

const withLines = (text: string, lines: readonly string[]): string =>
  shorten([text, '', ...lines].join('\n').trim(), 7_000);

export const findingTexts =
  (
    title: Text,
    text: (t: Translate<typeof en>, locale: Locale) => string,
    lines: (locale: Locale) => readonly string[] = () => [],
  ): Finding['texts'] =>
  (locale) => {
    const t = protectionTexts(locale);
    return {
      title: title(t),
      description: withLines(text(t, locale), lines(locale)),
      levelReason: t('level.reason'),
    };
  };

/** One site's failure, such as a missing contract, does not block the others. The next sweep retries it. */
export const attempt = async (
  { logger }: UseCaseDeps,
  what: string,
  of: object,
  work: () => Promise<unknown>,
): Promise<void> => {
  try {
    await work();
  } catch (err) {
    logger.warn({ err, ...of }, `failed to ${what}; will retry`);
  }
};
