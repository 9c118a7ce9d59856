import { html } from 'hono/html';
import type { Markup } from '../markup.ts';
import type { SpansFigure } from '../model.ts';
import { figure, scaleTo } from './scale.ts';

/** Each on its place in the time that all of them cover. */
export const spansSvg = ({ spans, caption }: SpansFigure): Markup => {
  const { width, label, line, thickness } = figure;
  const first = Math.min(...spans.map(({ from }) => from));
  const scale = scaleTo(Math.max(...spans.map(({ to }) => to)) - first);
  return html`<svg viewBox="0 0 ${width} ${spans.length * line}" role="img" aria-label="${caption}">${spans.map(
    ({ label: name, from, to, value, tone }, i) => {
      const y = i * line;
      const x = label + (from === first ? 0 : scale(from - first));
      const long = scale(to - from);
      // Where the room ends, what is said stands before the bar.
      const before = x + long > width - figure.value;
      return html`<text class="end" x="${label - 8}" y="${y + 14.5}">${name}</text>
<rect class="part0 ${tone ?? ''}" x="${x}" y="${y + 5}" width="${long}" height="${thickness}"></rect>
<text class="value${before ? ' end' : ''}" x="${before ? x - 6 : x + long + 6}" y="${y + 14.5}">${value}</text>`;
    },
  )}</svg>`;
};
