import { expect, test } from 'vitest';
import { keepAhead, positionAt, settled } from './position.ts';

test.each([
  { commitMs: 50, stampMs: 5, stamps: 0 },
  { commitMs: 300, stampMs: 5, stamps: 1 },
  { commitMs: 300, stampMs: 300, stamps: 2 },
  { commitMs: 300, stampMs: 5_000, stamps: 2 },
])(
  'no reader has passed a change after a commit of $commitMs ms and stamps of $stampMs ms',
  async ({ commitMs, stampMs, stamps }) => {
    const first = positionAt(1_000);
    let now = 1_000 + commitMs;
    const written: number[] = [];
    await keepAhead(
      first,
      () => now,
      async (position) => {
        now += stampMs;
        written.push(position);
      },
    );
    expect(written.at(-1) ?? first).toBeGreaterThan(settled(now));
    expect(written).toHaveLength(stamps);
  },
);

test('changes within one millisecond get different positions', () => {
  expect(new Set(Array.from({ length: 4_096 }, () => positionAt(1_000))).size).toBe(4_096);
});
