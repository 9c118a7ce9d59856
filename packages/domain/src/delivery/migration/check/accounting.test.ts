import { expect, test } from 'vitest';
import { draftPlan } from '../draft/draft.ts';
import { selectTables } from '../draft/select.ts';
import { parsePlan } from '../plan/read.ts';
import type { Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { col, schema, table } from '../testing/schemas.ts';
import { notCarried } from './accounting.ts';
import { checkPlan } from './check.ts';

const id = col('id', 'integer', { nullable: false });
const keyed = (name: string, ...columns: string[]) =>
  table(name, [id, ...columns.map((one) => col(one, 'text'))], { primaryKey: ['id'] });

const source: SchemaInfo = {
  ...schema([
    keyed('item', 'name', 'note'),
    keyed('log_2020'),
    keyed('audit.event'),
    { ...keyed('stock'), view: true },
  ]),
  objects: [
    { kind: 'sequence', name: 'invoice_no', tables: [] },
    { kind: 'sequence', name: 'item_id_seq', tables: ['item'] },
    { kind: 'trigger', name: 'touch', tables: ['item'] },
    { kind: 'trigger', name: 'sign', tables: ['audit.event'] },
    { kind: 'largeObjects', name: '3', tables: [] },
  ],
};
const target: SchemaInfo = { ...schema([keyed('item', 'name')]), objects: [] };

const read = (text: string): Plan => {
  const parsed = parsePlan(text);
  if ('faults' in parsed) throw new Error(JSON.stringify(parsed.faults));
  return parsed.plan;
};
const { text } = draftPlan(source, target);
const found = (plan: Plan, from = source, to = target) =>
  checkPlan(plan, from, to, {})
    .filter((one) => one.messageCode?.startsWith('scope.'))
    .map(({ level, messageCode, messageParams = {} }) =>
      [level, messageCode, ...Object.values(messageParams)].join(' '),
    );

test('each table, column, sequence and large object that a plan leaves behind is an error', () =>
  expect(found(read(text.replace('largeObjects: true', '')))).toEqual([
    'error scope.columns item.note',
    'error scope.table log_2020',
    'error scope.table audit.event',
    'error scope.sequence invoice_no',
    'error scope.largeObjects 3',
  ]));

test('the entry that the draft suggests accounts for all of it, once it has a reason', () => {
  const entry = /^# exclude:\n(# {2}.*\n)+/m.exec(text)?.[0].replaceAll(/^# /gm, '') ?? '';
  const readWith = (added: string) => read(text.replace(/^exclude:\n/m, added));
  expect(() => readWith(entry)).toThrow(/reason/);
  expect(found(readWith(entry.replace('reason:', 'reason: archived')))).toEqual([]);
});

test('a column that only a rule reads is not migrated', () => {
  const plan = read(text);
  const rules = [{ id: 'noted', action: 'warn' as const, unless: { null: { from: 'note' } } }];
  const tables = plan.tables.map((one) => ({ ...one, rules }));
  expect(found({ ...plan, tables })).toContain('error scope.columns item.note');
});

test('an exclusion must be true and must name something', () => {
  const exclude = [{ reason: 'x', schemas: ['public', 'hr'], tables: ['item'], columns: ['item.name'] }];
  const explicit = draftPlan(source, target).plan;
  expect(found({ ...explicit, exclude }).filter((one) => /also|notIn/.test(one))).toEqual([
    'error scope.alsoMigrated public',
    'warning scope.notInSource hr',
    'error scope.alsoMigrated item',
    'error scope.alsoMigrated item.name',
  ]);
});

test('a sequence is carried only if both sides have it and the user may set it', () => {
  const sequence = { kind: 'sequence' as const, name: 'invoice_no', tables: [] };
  const { plan } = draftPlan(source, { ...target, objects: [sequence] });
  const about = (objects: NonNullable<SchemaInfo['objects']>) =>
    found(plan, source, { ...target, objects }).filter((one) => one.includes('sequence'));
  expect(about([sequence])).toEqual([]);
  expect(about([])).toEqual(['error scope.sequenceMissing invoice_no']);
  expect(about([{ ...sequence, denied: true }])).toEqual(['error scope.sequenceRights invoice_no']);
});

test("a column's sequence that the target does not continue is excluded by name, which a draft does", () => {
  const own = {
    kind: 'sequence',
    name: 'item_id_seq',
    tables: ['item'],
    columns: [{ table: 'item', column: 'id' }],
    step: '1',
  };
  const from = { ...schema([keyed('item', 'name')]), objects: [own] };
  const { exclude, ...plan } = read(draftPlan(from, target).text);
  expect(exclude).toEqual([{ reason: expect.any(String), sequences: ['item_id_seq'] }]);
  expect(found({ ...plan, exclude }, from)).toEqual([]);
  const { exclude: _, ...explicit } = draftPlan(from, target).plan;
  expect(found(explicit, from)).toEqual(['error scope.sequenceUnpaired item_id_seq']);
  expect(found({ ...explicit, version: 1 }, from)).toEqual([]);
  expect(draftPlan(from, { ...target, objects: [own] }).plan.exclude).toBeUndefined();
});

test('patterns become exclusions by name, a whole schema by its own', () => {
  const { plan } = draftPlan(source, target);
  const selected = selectTables(source, plan, { include: ['item', 'log_*'], exclude: ['log_20??', 'a.b'] });
  expect(selected.source.tables.map(({ name }) => name)).toEqual(['item']);
  expect(selected.unmatched).toEqual(['a.b']);
  expect(selected.exclude).toEqual([
    { reason: 'Excluded with --exclude log_20??', tables: ['log_2020'] },
    { reason: 'Not selected with --include', schemas: ['audit'], sequences: ['invoice_no'] },
  ]);
  const drafted = read(draftPlan(selected.source, target, { exclude: selected.exclude }).text);
  expect(found(drafted)).toEqual(['error scope.columns item.note']);
  expect(notCarried(drafted, source, target).map(({ name }) => name)).toEqual(['stock', 'touch']);
});

test('a column of another schema can be named as irreversible', () => {
  const both = schema([keyed('sales.invoice', 'note')]);
  const plan = { ...draftPlan(both, both).plan, irreversible: ['sales.invoice.note', 'sales.invoice.nope'] };
  const errors = checkPlan(plan, both, both, {}).filter(({ level }) => level === 'error');
  expect(errors.map(({ path }) => path)).toEqual(['/irreversible/1']);
});

test('234 plain tables take a page, whatever they are called', () => {
  const names = [
    'null',
    '1e3',
    'true',
    '物料',
    'sales.invoice',
    ...Array.from({ length: 229 }, (_, i) => `table_${i}`),
  ];
  const both = schema(names.map((name) => keyed(name, 'name')));
  const draft = draftPlan(both, both);
  expect(draft.text.split('\n').length).toBeLessThan(110);
  const plan = read(draft.text);
  expect(plan.tables.map(({ name }) => name)).toEqual(names);
  expect(checkPlan(plan, both, both, {}).filter(({ level }) => level === 'error')).toEqual([]);
});

test('a finding about a column paired by name points at its table', () => {
  const both = schema([keyed('unit'), keyed('item', 'name')]);
  const narrow = schema([keyed('unit'), table('item', [id, col('name', 'integer')], { primaryKey: ['id'] })]);
  const findings = checkPlan(read(draftPlan(both, both).text), both, narrow, {});
  expect(findings.filter(({ path, code }) => path === '/plainTables/1' && code === 'parse')).toMatchObject([
    { message: expect.stringMatching(/item: Text is parsed as integer\./) },
  ]);
});

test('a named application role may read and write, and the migration user must be able to act as it', () => {
  const plan = read(draftPlan(target, target, { appRole: 'erp' }).text);
  expect(plan.application).toEqual({
    role: 'erp',
    grants: [{ privileges: ['select', 'insert', 'update', 'delete'] }],
  });
  const aboutRole = (targetRoles: string[]) =>
    checkPlan(plan, target, target, { targetRoles }).filter(({ code }) => code === 'role');
  expect(aboutRole(['erp'])).toEqual([]);
  expect(aboutRole([])).toMatchObject([{ level: 'error', path: '/application/role' }]);
});
