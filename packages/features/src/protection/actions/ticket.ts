/** What the tickets of backups, drills, security reviews and advisories say, in both languages. */
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { defineMessages, type Translate } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../deps.ts';
import type { Finding } from '../../ticket/actions/finding.ts';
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

export const withLines = (text: Text, lines: readonly string[]): string => {
  const all = [bilingual(text, '\n'), '', ...lines].join('\n').trim();
  return all.length > 7_000 ? `${all.slice(0, 7_000).toWellFormed()}…` : all;
};

export const findingTexts = (
  title: Text,
  text: Text,
  lines: readonly string[] = [],
): Pick<Finding, 'title' | 'description' | 'levelReason'> => ({
  title: bilingual(title),
  description: withLines(text, lines),
  levelReason: bilingual((t) => t('level.reason')),
});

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
