import { awkwardTexts, controlsIn, squeezed } from '@perennial/testkit/awkward-text';
import { expect, test } from 'vitest';
import { markdownText, oneLine, summaryLine, timelineLabel, withoutControls } from './rules.ts';

test.each(awkwardTexts)('$name: no control character remains, and every other does', ({ text, shown }) => {
  expect(controlsIn(withoutControls(text))).toEqual([]);
  expect(squeezed(withoutControls(text))).toBe(shown);
  expect(oneLine(text)).not.toMatch(/\p{Cc}/u);
  expect(squeezed(oneLine(text))).toBe(shown);
});

test('line breaks and tabs are kept in multi-line text', () => {
  expect(withoutControls('a\r\n\tb\rc\n\nd')).toBe('a\n\tb\nc\n\nd');
});

test('ordinary text needs no escaping', () => {
  expect(summaryLine('T-1001', 'P1', 'order_line', '拣货单为空 (v1.2): 50%!')).toBe(
    'T-1001 · P1 · order_line · 拣货单为空 (v1.2): 50%!',
  );
});

test('text is shortened before it is escaped, and between characters', () => {
  expect(markdownText('****', 3)).toBe('\\*\\*…');
  expect(oneLine('📦📦📦📦', 3)).toBe('📦📦…');
  expect(oneLine('📦📦📦', 3)).toBe('📦📦📦');
});

test('a label of the timeline is not escaped', () =>
  expect(timelineLabel('R&D', '1/2', '_tmp')).toBe('R&D · 1/2 · _tmp'));
