/** A page behind a link in a mail. It has no script, so it works in every mail and chat program's browser. */
import type { Locale } from '@perennial/messages/translate';
import { html } from 'hono/html';

export type Markup = ReturnType<typeof html>;

export const pageHeaders = {
  'Content-Security-Policy':
    "default-src 'none'; style-src 'self'; form-action 'self'; frame-ancestors 'none'",
  'Cache-Control': 'no-store',
  'Referrer-Policy': 'no-referrer',
  'X-Robots-Tag': 'noindex',
};

export const page = (
  locale: Locale,
  title: string,
  body: Markup,
  header = 'Perennial',
): Markup => html`<!doctype html>
<html lang="${locale}">
  <head>
    <meta charset="utf-8">
    <title>${title}</title>
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <link rel="stylesheet" href="/assets/page.css">
  </head>
  <body><header>${header}</header><main><h1>${title}</h1>${body}</main></body>
</html>
`;

export const messagePage = (locale: Locale, title: string, text: string): Markup =>
  page(locale, title, html`<p>${text}</p>`);
