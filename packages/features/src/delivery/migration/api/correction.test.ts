import { aPlan } from '@perennial/domain/delivery/migration/testing/a-migration';
import { expect, test } from 'vitest';
import { rehearsalHolds } from './correction.ts';

test('a new exclusion repeats the rehearsal, whose checksums include the column, but keeps a load', () => {
  const before = aPlan();
  const after = { ...before, exclude: [{ reason: 'New tax rate', columns: ['invoice.tax'] }] };
  expect(rehearsalHolds({ phase: 'rehearsal', tables: [] }, before, after)).toBe(false);
  expect(rehearsalHolds({ phase: 'rehearsal', tables: [] }, before, { ...before, hypercareMs: 1 })).toBe(
    true,
  );
  expect(rehearsalHolds({ phase: 'go-no-go', tables: [] }, before, after)).toBe(true);
});
