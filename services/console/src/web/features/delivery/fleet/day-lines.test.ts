import { expect, test } from 'vitest';
import { dayLines } from './day-lines.ts';

test('a night’s window stands in two days, each with its own part', () => {
  const windows = [{ from: '2026-12-19T22:00:00+08:00', to: '2026-12-20T04:00:00+08:00' }];
  expect(dayLines({ windows, freezes: [] })).toEqual([
    {
      day: '2026-12-19',
      spans: [{ kind: 'window', from: '22:00', to: '24:00', start: (22 * 100) / 24, width: (2 * 100) / 24 }],
    },
    {
      day: '2026-12-20',
      spans: [{ kind: 'window', from: '00:00', to: '04:00', start: 0, width: (4 * 100) / 24 }],
    },
  ]);
});

test('a freeze fills its days up to the midnight it ends at, and says its name', () => {
  const name = { zh: '月末结账', en: 'Month-end closing' };
  const freezes = [{ freeze: 'f', name, from: '2026-12-30T00:00:00+08:00', to: '2027-01-01T00:00:00+08:00' }];
  const lines = dayLines({ windows: [], freezes });
  expect(lines.map(({ day }) => day)).toEqual(['2026-12-30', '2026-12-31']);
  expect(lines[0]?.spans).toEqual([
    { kind: 'freeze', from: '00:00', to: '24:00', start: 0, width: 100, name },
  ]);
});
