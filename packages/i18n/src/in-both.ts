/** Letters that go to several people of a customer say everything in both languages, the reader's own first. */
import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

export type BothWords = Record<Locale, NoticeText>;

export const inBoth = (words: BothWords, locale: Locale): NoticeText => {
  const other = locale === 'en' ? 'zh-CN' : 'en';
  return {
    subject: `${words[locale].subject} / ${words[other].subject}`,
    text: `${words[locale].text}\n\n----\n\n${words[other].text}\n`,
  };
};
