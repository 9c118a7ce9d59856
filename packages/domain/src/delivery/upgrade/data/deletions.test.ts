import { expect, test } from 'vitest';
import { deletionsOf } from './deletions.ts';

test('replacing the row with the schema’s version is no deletion of data', () => {
  const rowsReplaced = ['public.alembic_version', 'erp_002/schema_version', 'bom_schema_version', 'stock'];
  expect(deletionsOf({ rowsReplaced }).rows).toEqual(['bom_schema_version', 'stock']);
});
