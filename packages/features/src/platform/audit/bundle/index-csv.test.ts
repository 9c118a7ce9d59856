import { awkwardTexts, controlsIn, squeezed } from '@perennial/testkit/awkward-text';
import { expect, test } from 'vitest';
import { indexLine } from './index-csv.ts';

const event = {
  at: '2026-01-05T01:00:00.000Z',
  actor: { id: 'li-wei' },
  action: 'ticket.held',
  record: { type: 'ticket', id: 'T-1', rev: 2 },
  changes: [],
};

test.each(awkwardTexts)('$name in a reason stays one text cell', ({ text, shown }) => {
  const line = indexLine(0, { ...event, reason: text });
  const cell = shown.replace(/^[=+@-]/, "'$&").replaceAll('"', '""');
  expect(controlsIn(line)).toEqual([]);
  expect(squeezed(line)).toBe(`"0","${event.at}","li-wei","ticket.held","ticket/T-1","2","","","${cell}"`);
});
