import { expect, test } from 'vitest';
import { causeOf } from './quarantine-findings.ts';

test('a sheet row without its parent is explained without the generated id', () => {
  const message = 'Foreign key violation: item_id = 11 does not exist in item.';
  expect(causeOf({ rule: 'target.23503', message }).message).toBe(
    'It refers to a code that is missing from the other sheet.',
  );
});
