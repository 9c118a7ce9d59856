/** Chooses the language of a response from `Accept-Language`. */

import { localizeFindings } from '@perennial/messages/findings';
import type { Surface } from '@perennial/messages/localize';
import type { Locale } from '@perennial/messages/translate';
import type { Context, MiddlewareHandler } from 'hono';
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

/** The console marks its language with a private-use subtag, as in `zh-CN-x-console`. */
export const surfaceOf = (c: Context): Surface =>
  /-x-console\b/i.test(c.req.header('Accept-Language') ?? '') ? 'console' : 'api';

/** For routes that return findings, blockers or warnings. It runs last, so nothing that is stored depends on the language. */
export const translateFindings: MiddlewareHandler = async (c, next) => {
  await next();
  if (!c.res.ok || !c.res.headers.get('Content-Type')?.startsWith('application/json')) return;
  const [locale, surface] = [localeOf(c), surfaceOf(c)];
  if (locale !== 'en' || surface !== 'api')
    c.res = new Response(JSON.stringify(localizeFindings(await c.res.json(), locale, surface)), c.res);
  c.header('Content-Language', locale);
  c.header('Vary', 'Accept-Language', { append: true });
};
