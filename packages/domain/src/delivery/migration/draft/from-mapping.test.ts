import { expect, test } from 'vitest';
import { parsePlan } from '../plan/read.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import type { DraftOptions } from './frame.ts';
import { draftFromMapping } from './from-mapping.ts';

const schema: SchemaInfo = {
  engine: 'postgres',
  version: '18',
  encoding: 'UTF8',
  tables: [
    {
      name: 'party',
      existingKeys: ['1'],
      columns: [],
      primaryKey: [],
      uniques: [],
      foreignKeys: [],
      rows: 1,
    },
  ],
};

const mapping = `name: old-to-new
parameters: { company: null, prefix: C }
tables:
  # Only the customer's own company
  - name: customers
    from: t_customer
    to: party
    where: company = '\${company}'
    columns: &party [{ to: code, value: { constant: "\${prefix}" } }]
  - { name: suppliers, from: t_supplier, to: party, columns: *party }
verify: { totals: [] }
`;

const draft = (text: string, parameters = {}, options: DraftOptions = {}) =>
  draftFromMapping(schema, schema, options, { text, parameters });

test('a mapping becomes a complete plan, which can serve as the next customer’s mapping', () => {
  const first = draft(mapping, { company: '001', prefix: '007' }, { site: 'acme', appRole: 'erp' });
  if ('faults' in first) throw new Error(JSON.stringify(first));
  const columns = [{ value: { constant: '007' } }];
  expect(first.plan).toMatchObject({
    version: 3,
    name: 'old-to-new',
    site: 'acme',
    existingRows: ['party'],
    application: { role: 'erp' },
    rollback: { strategy: 'truncate' },
    tables: [{ where: "company = '001'", columns }, { columns }],
  });
  expect(parsePlan(first.text)).toMatchObject({ plan: first.plan });
  expect(first.text).toContain("# Only the customer's own company");

  const next = draft(first.text, {}, { site: 'beta', loadOnly: true, source: { connection: 'secret:BETA' } });
  expect(next).toMatchObject({
    plan: { site: 'beta', source: { connection: 'secret:BETA' }, tables: first.plan.tables },
  });
  expect(next).not.toHaveProperty('plan.cutover');
});

test.each([
  [mapping, {}, 2, 'needs a value'],
  [mapping, { company: '1', other: '1' }, 2, 'not listed'],
  [mapping, { company: "O'Brien" }, 2, 'only letters and digits'],
  [mapping.replace('where', 'were'), { company: '1' }, 8, 'where'],
  ['- a list', {}, 1, 'object'],
])('mistake %# is reported at its line in the mapping', (text, parameters, line, message) => {
  expect(draft(text, parameters)).toMatchObject({
    faults: [{ line, message: expect.stringContaining(message) }],
  });
});

test('another customer’s tenant and opening date are asked for, once for all tables', () => {
  const columns = `[{ to: tenant_id, value: { constant: "101" } }, { to: opened, value: { constant: "2026-12-31" } }, { to: kind, value: { constant: C } }]`;
  const text = `site: acme\ntables:\n${['a', 'b'].map((name) => `  - { name: ${name}, from: ${name}, to: party, columns: ${columns} }\n`).join('')}`;
  expect(draft(text, {}, { site: 'beta' })).toMatchObject({
    faults: ['tenant_id', 'opened'].map((name) => ({ messageParams: { name } })),
  });
  const table = { columns: ['102', '2027-01-04', 'C'].map((constant) => ({ value: { constant } })) };
  expect(draft(text, { tenant_id: '102', opened: '2027-01-04' }, { site: 'beta' })).toMatchObject({
    plan: { tables: [table, table] },
  });
  expect(draft(text, {}, { site: 'acme' })).toHaveProperty('plan.tables.1.columns.0.value.constant', '101');
});
