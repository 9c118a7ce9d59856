import type { Locale } from '@perennial/messages/translate';
import { html } from 'hono/html';
import { messages } from './browser/messages.ts';

/** The page itself; its module draws everything in it. */
export const shell = (name: string, lang: Locale, consoleUrl: string) => html`<!doctype html>
<html lang="${lang}">
  <head>
    <meta charset="utf-8">
    <title>${messages[lang].product}</title>
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="console-url" content="${consoleUrl}">
    <link rel="stylesheet" href="/assets/page.css">
    <script type="module" src="/assets/${name}.ts"></script>
  </head>
  <body>
    <noscript>
      <p lang="zh-CN">此页面需要 JavaScript。也可以使用命令行：perennial login、perennial approve。</p>
      <p lang="en">This page needs JavaScript. You can also use the command line: perennial login, perennial approve.</p>
    </noscript>
  </body>
</html>
`;
