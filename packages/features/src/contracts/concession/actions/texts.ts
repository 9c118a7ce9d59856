import { concessionMessages } from '@perennial/messages/contracts/concession';
import type { Locale } from '@perennial/messages/translate';
import type { ConcessionDraft } from '@perennial/store/contracts/concession/port';

export type Describe = (
  t: ReturnType<typeof concessionMessages>,
  locale: Locale,
) => { title: string; lines: (string | false)[] };

/** The title and statement in both languages. */
export const textsOf = (
  describe: Describe,
  reason: string | undefined,
): Pick<ConcessionDraft, 'title' | 'statement'> => {
  const textIn = (locale: Locale): { title: string; text: string } => {
    const t = concessionMessages(locale);
    const { title, lines } = describe(t, locale);
    return { title, text: [...lines, reason && t('reason', { reason })].filter(Boolean).join('\n') };
  };
  const [zh, en] = [textIn('zh-CN'), textIn('en')];
  return { title: `${zh.title} / ${en.title}`, statement: { 'zh-CN': zh.text, 'en': en.text } };
};
