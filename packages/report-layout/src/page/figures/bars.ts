import { html } from 'hono/html';
import type { Markup } from '../markup.ts';
import type { BarsFigure } from '../model.ts';
import { figure, scaleTo } from './scale.ts';

const sum = (parts: readonly number[]): number => parts.reduce((total, part) => total + part, 0);

export const barsSvg = ({ bars, caption }: BarsFigure): Markup => {
  const { width, label, line, thickness } = figure;
  const scale = scaleTo(Math.max(0, ...bars.map(({ parts }) => sum(parts))));
  return html`<svg viewBox="0 0 ${width} ${bars.length * line}" role="img" aria-label="${caption}">${bars.map(
    ({ label: name, parts, value }, i) => {
      const y = i * line;
      let x = label;
      const drawn = parts.map((part, at) => {
        const left = x;
        x += scale(part);
        return html`<rect class="part${at}" x="${left}" y="${y + 5}" width="${scale(part)}" height="${thickness}"></rect>`;
      });
      return html`<text class="end" x="${label - 8}" y="${y + 14.5}">${name}</text>${drawn}<text class="value" x="${x + 6}" y="${y + 14.5}">${value}</text>`;
    },
  )}</svg>`;
};
