import { z } from 'zod';
import { rule } from './rule.ts';

/** An address that may be called, or shown as a link: no script, no file, and nobody's password. */
export const webUrl = z
  .url({ protocol: /^https?$/, ...rule('input.url') })
  .max(2_000)
  .refine((text) => {
    const url = URL.parse(text);
    return url?.username === '' && url.password === '';
  }, rule('input.urlCredentials'));

const atTheSite = /^site:\/?[^\s:]*$/;

/** That, or a path at the base address of whichever site the step is for: `site:/health`. */
export const stepUrl = z
  .string()
  .max(2_000)
  .refine((text) => atTheSite.test(text) || webUrl.safeParse(text).success, rule('input.urlOrSitePath'));
