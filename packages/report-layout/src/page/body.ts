/** The layout of every document: letterhead, summary, sections, appendix and proof. */
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import { html } from 'hono/html';
import { encode } from 'uqr';
import { blockMarkup, factsList, inline } from './blocks.ts';
import type { Markup } from './markup.ts';
import type { Answer, Issuer, PrintedDocument, Section } from './model.ts';

const qr = (text: string): Markup => {
  const { size, data } = encode(text, { ecc: 'M', border: 1 });
  const dark = data.flatMap((row, y) => row.flatMap((on, x) => (on ? [`M${x} ${y}h1v1h-1z`] : [])));
  return html`<svg class="qr" viewBox="0 0 ${size} ${size}" role="img" aria-label="${text}" shape-rendering="crispEdges"><path d="${dark.join('')}"></path></svg>`;
};

const letterhead = ({ lang, no, isUnnumbered }: PrintedDocument, { name, hotline, logo }: Issuer): Markup => {
  const l = layoutMessages(lang);
  const details = [!isUnnumbered && l('no', { no }), hotline && l('hotline', { hotline })].filter(Boolean);
  return html`<header>${logo && html`<img src="${logo}" alt="">`}<b>${name}</b>
<div>${details.map((text) => html`<small>${text}</small>`)}</div></header>`;
};

const answerMarkup = ({ title, lines }: Answer): Markup =>
  html`<div><h2>${title}</h2><ul>${lines.map((line) => html`<li>${inline(line)}</li>`)}</ul></div>`;

const sectionMarkup = ({ title, lead, together, blocks }: Section, number: string): Markup => {
  const heading = html`<h2><span>${number}</span>${title}</h2>`;
  if (blocks.every((block) => block.kind === 'text' && block.empty))
    return html`<section class="empty">${heading}${blocks.map(blockMarkup)}</section>`;
  return html`<section class="${together ? 'together' : ''}">
${heading}
${lead === undefined ? '' : html`<p class="lead">${lead}</p>`}
${blocks.map(blockMarkup)}
</section>`;
};

export const bodyOf = (of: PrintedDocument, issuer: Issuer): Markup => {
  const { lang, watermark, kind, headline = kind, title, status, figures, summary = [], chart, proof } = of;
  const main = of.sections.filter(({ appendix }) => !appendix);
  const evidence = of.sections.filter(({ appendix }) => appendix);
  return html`${watermark && html`<div class="watermark">${watermark}</div>`}${letterhead(of, issuer)}
<div class="title"><h1>${headline}<span>${title}</span></h1><p class="status">${inline(status)}</p></div>
${factsList(of.facts)}
<ul class="figures">${figures.map(({ value, label }) => html`<li><b>${value}</b>${label}</li>`)}</ul>
<div class="summary">${summary.map(answerMarkup)}</div>
${chart && blockMarkup(chart)}
${main.map((section, i) => sectionMarkup(section, `${i + 1}`))}
${evidence.length === 0 ? '' : html`<h2 class="appendix">${layoutMessages(lang)('appendix')}</h2>`}
${evidence.map((section, i) => sectionMarkup(section, `A${i + 1}`))}
<section class="proof"><div><h2>${proof.title}</h2>
<p class="lead">${proof.lead}</p>${factsList(proof.facts)}</div>${qr(proof.hash)}</section>`;
};
