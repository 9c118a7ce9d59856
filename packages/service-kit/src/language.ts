/** Chooses the language of a response from `Accept-Language`. */
import type { Locale } from '@perennial/messages/translate';
import type { Context } from 'hono';
import { accepts } from 'hono/accepts';

/** The caller's most preferred language that we have. Every variant of Chinese gets zh-CN. */
export const localeOf = (c: Context, fallback: Locale = 'en'): Locale => {
  const tag = accepts(c, {
    header: 'Accept-Language',
    supports: [],
    default: fallback,
    match: (ranges) =>
      ranges.toSorted((a, b) => b.q - a.q).find(({ type, q }) => q > 0 && /^(zh|en)([-_]|$)/i.test(type))
        ?.type ?? fallback,
  });
  return /^zh/i.test(tag) ? 'zh-CN' : 'en';
};
