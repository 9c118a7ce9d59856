import { readFileSync } from 'node:fs';
import { oneLine, withoutControls } from '@perennial/domain/text/rules';
import { html, raw } from 'hono/html';
import { encode } from 'uqr';
import { blockMarkup, factsList, inline } from './blocks.ts';
import { fontFaces } from './fonts.ts';
import type { Markup } from './markup.ts';
import type { PrintedDocument, Section } from './model.ts';

const style = readFileSync(new URL('./print.css', import.meta.url), 'utf8');

/** A string of CSS: what a title may hold must not end it, nor the element around it. */
const cssString = (text: string): string =>
  `"${withoutControls(text).replace(/[^\p{L}\p{N} .,:/-]/gu, (c) => `\\${c.codePointAt(0)?.toString(16)} `)}"`;

const running = ({
  kind,
  no,
  pages: [before = '', between = '', after = ''],
  proof,
}: PrintedDocument): string => {
  const box = (place: string, content: string): string =>
    `@${place} { content: ${content}; color: #5b6873; font: 7.5pt Document, sans-serif; }`;
  return `@page {
${box('top-left', cssString(`${kind} ${no}`))}
${box('bottom-left', cssString(`SHA-256 ${proof.hash.slice(0, 16)}`))}
${box('bottom-right', `${cssString(before)} counter(page) ${cssString(between)} counter(pages) ${cssString(after)}`)}
}
@page :first { @top-left { content: none; } }
`;
};

const qr = (text: string): Markup => {
  const { size, data } = encode(text, { ecc: 'M', border: 1 });
  const dark = data.flatMap((row, y) => row.flatMap((on, x) => (on ? [`M${x} ${y}h1v1h-1z`] : [])));
  return html`<svg class="qr" viewBox="0 0 ${size} ${size}" role="img" aria-label="${text}" shape-rendering="crispEdges"><path d="${dark.join('')}"></path></svg>`;
};

const sectionMarkup = (
  { title, lead, together, blocks }: Section,
  i: number,
): Markup => html`<section class="${together ? 'together' : ''}">
<h2><span>${i + 1}</span>${title}</h2>
${lead === undefined ? '' : html`<p class="lead">${lead}</p>`}
${blocks.map(blockMarkup)}
</section>`;

const bodyOf = (
  of: PrintedDocument,
): Markup => html`${of.watermark === undefined ? '' : html`<div class="watermark">${of.watermark}</div>`}<header>
<div><p class="kind">${of.kind}</p><h1>${of.no}<span>${of.title}</span></h1><p class="status">${inline(of.status)}</p></div>
${qr(of.proof.hash)}
</header>
${factsList(of.facts)}
<ul class="figures">${of.figures.map(({ value, label }) => html`<li><b>${value}</b>${label}</li>`)}</ul>
${of.sections.map(sectionMarkup)}
<section class="proof"><h2><span>${of.sections.length + 1}</span>${of.proof.title}</h2>
<p class="lead">${of.proof.lead}</p>${factsList(of.proof.facts)}</section>`;

/** One file that needs no other: fonts, figures and styles lie in it, and no script does. */
export const documentPage = async (of: PrintedDocument, { embedFonts = true } = {}): Promise<string> => {
  // The font is Chinese, and its ’ is as wide as a Han character.
  const body = withoutControls(String(await bodyOf(of))).replace(/(?<=[A-Za-z])’/g, "'");
  const fonts = embedFonts ? await fontFaces(body + of.kind + of.pages.join('')) : '';
  return String(
    await html`<!doctype html>
<html lang="${of.lang}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; font-src data:">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${oneLine(`${of.no} ${of.kind}`)}</title>
<style>${raw(fonts + style + running(of))}</style>
</head>
<body>
${raw(body)}
</body>
</html>
`,
  );
};
