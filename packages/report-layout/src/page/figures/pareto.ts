import { html } from 'hono/html';
import type { Markup } from '../markup.ts';
import type { ParetoFigure } from '../model.ts';
import { figure } from './scale.ts';

/** Right edges of the three columns of numbers beside the bars. */
const columns = [545, 612, 680] as const;
const left = figure.label;
const room = 330;

/** Bars, the longest first, and the line of what they add up to, from 0 at the left to 100 % at the right. */
export const paretoSvg = ({ bars, caption, columns: titles }: ParetoFigure): Markup => {
  const { line, thickness, width } = figure;
  const most = Math.max(1, ...bars.map(({ size }) => size));
  const at = (part: number): number => left + Math.round(part * room * 10) / 10;
  const y = (i: number): number => (i + 1) * line;
  const points = bars.map(({ upTo }, i) => [at(upTo / 100), y(i) + 5 + thickness / 2] as const);
  return html`<svg viewBox="0 0 ${width} ${y(bars.length)}" role="img" aria-label="${caption}">${titles.map(
    (title, i) => html`<text class="end value" x="${columns[i]}" y="14.5">${title}</text>`,
  )}<path class="grid" d="M${at(0.8)} ${line}V${y(bars.length)}"></path><text class="end value" x="${at(0.8) - 3}" y="14.5">80 %</text>${bars.map(
    ({ label, size, values }, i) =>
      html`<text class="end" x="${left - 8}" y="${y(i) + 14.5}">${label}</text><rect class="part0" x="${left}" y="${y(i) + 5}" width="${at(size / most) - left}" height="${thickness}"></rect>${values.map(
        (value, column) => html`<text class="end" x="${columns[column]}" y="${y(i) + 14.5}">${value}</text>`,
      )}`,
  )}<path class="line" d="${points.map(([x, at], i) => `${i === 0 ? 'M' : 'L'}${x} ${at}`).join('')}"></path>${points.map(
    ([x, at]) => html`<circle class="dot" cx="${x}" cy="${at}" r="2.6"></circle>`,
  )}</svg>`;
};
