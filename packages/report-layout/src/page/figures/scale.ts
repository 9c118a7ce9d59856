/** Figures are drawn on this width, in units of the SVG; the page scales them to its own. */
export const figure = { width: 680, label: 170, value: 96, line: 22, thickness: 11 } as const;

const room = figure.width - figure.label - figure.value;

/** Everything above nothing is seen, however little of the whole it is. */
export const scaleTo =
  (most: number) =>
  (value: number): number =>
    value <= 0 || most <= 0 ? 0 : Math.max(1, Math.round((value / most) * room * 10) / 10);
