import { readFileSync } from 'node:fs';
import { oneLine, withoutControls } from '@perennial/domain/text/rules';
import { html, raw } from 'hono/html';
import { bodyOf } from './body.ts';
import { fontFaces } from './fonts.ts';
import type { Issuer, PrintedDocument } from './model.ts';

const style = readFileSync(new URL('./print.css', import.meta.url), 'utf8');

/** A string of CSS: what a title may hold must not end it, nor the element around it. */
const cssString = (text: string): string =>
  `"${withoutControls(text).replace(/[^\p{L}\p{N} .,:/-]/gu, (c) => `\\${c.codePointAt(0)?.toString(16)} `)}"`;

const titleOf = ({ kind, headline = kind, no, isUnnumbered }: PrintedDocument): string =>
  oneLine(isUnnumbered ? headline : `${no} ${headline}`);

const running = (of: PrintedDocument, { name = '' }: Issuer): string => {
  const {
    pages: [before = '', between = '', after = ''],
    proof,
  } = of;
  const box = (place: string, content: string): string =>
    `@${place} { content: ${content}; color: #5b6873; font: 7.5pt Document, sans-serif; }`;
  return `@page {
${box('top-left', cssString(titleOf(of)))}
  ${box('top-right', cssString(name))}
${box('bottom-left', cssString(`SHA-256 ${of.hasProofInFooter ? proof.hash : proof.hash.slice(0, 16)}`))}
${box('bottom-right', `${cssString(before)} counter(page) ${cssString(between)} counter(pages) ${cssString(after)}`)}
}
@page :first { @top-left { content: none; } @top-right { content: none; } }
${of.hasProofInFooter ? '@media print { .proof { display: none; } }' : ''}`;
};

/** One file that needs no other: fonts, figures and styles lie in it, and no script does. */
export const documentPage = async (
  of: PrintedDocument,
  { embedFonts = true, issuer = {} }: { embedFonts?: boolean; issuer?: Issuer } = {},
): Promise<string> => {
  // The font is Chinese, and its ’ is as wide as a Han character.
  const body = withoutControls(String(await bodyOf(of, issuer))).replace(/(?<=[A-Za-z])’/g, "'");
  const fonts = embedFonts ? await fontFaces(body + of.kind + of.pages.join('')) : '';
  return String(
    await html`<!doctype html>
<html lang="${of.lang}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; font-src data:; img-src data:">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${titleOf(of)}</title>
<style>${raw(fonts + style + running(of, issuer))}</style>
</head>
<body${of.compact && raw(' class="compact"')}>
${raw(body)}
</body>
</html>
`,
  );
};
