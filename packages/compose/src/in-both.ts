import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

/** For an email to several people of a customer: both languages, `locale` first. */
export const inBoth = (textIn: (locale: Locale) => NoticeText, locale: Locale): NoticeText => {
  const [first, second] = [textIn(locale), textIn(locale === 'en' ? 'zh-CN' : 'en')];
  return {
    subject: `${first.subject} / ${second.subject}`,
    text: `${first.text}\n\n----\n\n${second.text}\n`,
  };
};
