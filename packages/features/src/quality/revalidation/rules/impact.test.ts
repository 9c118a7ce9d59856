import { expect, test } from 'vitest';
import { aChange, aSpec } from '../testing/facts.ts';
import { affectedBy, changedModules, releasesBetween, withoutPrivateTables } from './impact.ts';

const mes = { id: 'line-1', name: '一号线', kind: 'MES' };

test.each([
  [{}, {}, undefined],
  [{ risk: 'high' }, {}, ['risk']],
  [{ module: 'Stock' }, {}, ['module']],
  [{ tables: ['LOT*'] }, { tables: ['erp.lot_move'] }, ['table']],
  [{ tables: ['lot'] }, { tables: ['slot'] }, undefined],
  [{ interfaces: ['mes'] }, { interfaces: [mes] }, ['interface']],
  [{ interfaces: ['LIMS'] }, { interfaces: [mes] }, undefined],
  [{ customizations: ['CU-1'] }, { customizations: [{ id: 'cu-1', name: 'Label' }] }, ['customization']],
  [{ regulation: 'udi-3' }, {}, ['regulation']],
  [{ customer: 'acme' }, {}, ['own']],
  [{ module: 'unregistered' }, {}, ['unknown']],
  [{}, { modules: undefined }, ['unknown']],
  [{ tables: ['lot'] }, { knowsAllTables: false }, ['unknown']],
])('a requirement %j and a change %j: %j', (spec, change, reasons) => {
  expect(
    affectedBy([aSpec('A', 'low', [], { module: 'sales', ...spec })], aChange(change))[0]?.reasons,
  ).toEqual(reasons);
});

test('a site gets the changes of the releases that it skips', () => {
  const releases = [
    { version: '7.5', modules: ['later'] },
    { version: '7.4', modules: ['stock'] },
    { version: '7.3', state: 'draft' },
    { version: '7.2', modules: ['sales'] },
    { version: '7.0' },
  ];
  expect(changedModules(releasesBetween(releases, '7.0', '7.4'))).toEqual(['sales', 'stock']);
  expect(changedModules(releasesBetween(releases, '6.8', '7.4'))).toBeUndefined();
});

test('a pattern does not reveal another customer’s tables', () => {
  const specs = [aSpec('A', 'low', [], { tables: ['lot', 'lot_*'] })];
  expect(withoutPrivateTables(['lot', 'lot_bohai'], specs)).toEqual({ names: ['lot'], withheld: 1 });
});
