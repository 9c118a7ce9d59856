import { html, raw } from 'hono/html';
import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { barsSvg } from './figures/bars.ts';
import { paretoSvg } from './figures/pareto.ts';
import { spansSvg } from './figures/spans.ts';
import type { Markup } from './markup.ts';
import type { Block, Cell, Column, Rich, TableBlock } from './model.ts';

const richOf = (cell: Cell): Rich => (typeof cell === 'string' ? { text: cell } : cell);

export const inline = (cell: Cell): Markup => {
  const { text: plain, tone, note, code, file } = richOf(cell);
  const text = file === undefined ? plain : html`<a href="./${file}">${plain}</a>`;
  const said = code
    ? html`<code>${text}</code>`
    : tone
      ? html`<span class="tone ${tone}">${text}</span>`
      : text;
  return note === undefined ? html`${said}` : html`${said}<small>${note}</small>`;
};

export const factsList = (facts: readonly [string, Cell][]): Markup =>
  html`<dl>${facts.map(([name, value]) => html`<div><dt>${name}</dt><dd>${inline(value)}</dd></div>`)}</dl>`;

const endClass = ({ align }: Partial<Column> = {}): string => (align === 'end' ? 'end' : '');

const rowOf = (columns: readonly Column[], cells: readonly Cell[]): Markup =>
  html`<tr>${cells.map((cell, i) => html`<td class="${endClass(columns[i])}">${inline(cell)}</td>`)}</tr>`;

/** One that is no longer stands on one page. */
const shortRows = 8;

const table = ({
  columns,
  rows,
  total,
  caption,
}: TableBlock): Markup => html`<table class="${rows.length <= shortRows ? 'together' : ''}">
${caption === undefined ? '' : html`<caption>${caption}</caption>`}
<colgroup>${columns.map(({ share }) => html`<col style="width:${share === undefined ? 'auto' : `${share}%`}">`)}</colgroup>
<thead><tr>${columns.map((column) => html`<th scope="col" class="${endClass(column)}">${column.title}</th>`)}</tr></thead>
<tbody>${rows.map((cells) => rowOf(columns, cells))}</tbody>
${total === undefined ? '' : html`<tfoot>${rowOf(columns, total)}</tfoot>`}
</table>`;

const legendOf = (legend: readonly string[]): Markup =>
  html`<ul class="legend">${legend.map((name, i) => html`<li><i class="part${i}"></i>${name}</li>`)}</ul>`;

const form = (columns: readonly string[], lines: number): Markup => html`<table class="form">
<thead><tr>${columns.map((title) => html`<th scope="col">${title}</th>`)}</tr></thead>
<tbody>${Array.from({ length: lines }, () => html`<tr>${columns.map(() => html`<td></td>`)}</tr>`)}</tbody>
</table>`;

const seals = ({ parties, lines }: Extract<Block, { kind: 'seals' }>): Markup =>
  html`<div class="seals">${parties.map(({ role, name }) => html`<div><small>${role}</small><b>${name}</b>${lines.map((line) => html`<p>${line}</p>`)}</div>`)}</div>`;

export const blockMarkup = (block: Block): Markup => {
  switch (block.kind) {
    case 'text':
      return html`<p>${block.text}</p>`;
    case 'heading':
      return html`<h3>${block.text}</h3>`;
    case 'markdown': {
      // A single tilde marks a range in Chinese text, as in 3~5.
      const options = { extensions: [gfm({ singleTilde: false })], htmlExtensions: [gfmHtml()] };
      return html`<div class="markdown">${raw(micromark(block.text, options))}</div>`;
    }
    case 'facts':
      return factsList(block.facts);
    case 'form':
      return form(block.columns, block.lines);
    case 'seals':
      return seals(block);
    case 'table':
      return table(block);
    case 'bars':
      return html`<figure><figcaption>${block.caption}</figcaption>${legendOf(block.legend)}${barsSvg(block)}</figure>`;
    case 'pareto':
      return html`<figure><figcaption>${block.caption}</figcaption>${paretoSvg(block)}</figure>`;
    case 'spans':
      return html`<figure><figcaption>${block.caption}</figcaption>${spansSvg(block)}</figure>`;
  }
};
