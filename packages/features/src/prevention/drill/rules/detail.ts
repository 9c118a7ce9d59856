/** What a drill's scripts printed, in the reader's language. Names, and the output of other programs, stay as they are. */
import { storedIn } from '@perennial/messages/stored/read';
import { defineMessages, type Locale } from '@perennial/messages/translate';
import { unread as en } from '../messages/en.ts';
import { unread as zhCN } from '../messages/zh-CN.ts';

const unreadTexts = defineMessages(en, zhCN);

const unreadIn = (locale: Locale, item: string): string => {
  const t = unreadTexts(locale);
  const phrase = (['database', 'list', 'attachments'] as const).find(
    (key) => unreadTexts('en')(key) === item,
  );
  const name = /^database (.+)/.exec(item)?.[1];
  return phrase ? t(phrase) : name ? t('named', { name }) : item;
};

const withUnread = (locale: Locale, detail: string): string =>
  detail.replace(/(?<=^Not compared, [^(\n]*\(\d+\): ).+$/gm, (items) =>
    items
      .split(/,(?! )/)
      .map((item) => unreadIn(locale, item))
      .join(),
  );

export const detailIn = (locale: Locale, detail: string): string =>
  storedIn(locale, withUnread(locale, detail));

/** A line in which the signed comparison script counts what it could not confirm, and names the first five. */
const unconfirmed = /^(?:Not |Empty in the copy, with)[^(\n]*\((\d+)\): (.+)$/gm;
const namedPerLine = 5;

/** Names what the comparison could not confirm. */
export const unconfirmedIn = (
  locale: Locale,
  steps: readonly { phase: string; detail: string }[],
): string => {
  const detail = steps.find(({ phase }) => phase === 'compare')?.detail ?? '';
  const groups = [...withUnread(locale, detail).matchAll(unconfirmed)].map(([, count, names]) =>
    Number(count) > namedPerLine ? `${names} (+${Number(count) - namedPerLine})` : names,
  );
  return groups.join('; ') || detailIn(locale, detail);
};
