/** Compares both databases with the known contents of Microsoft's Northwind sample, without any code of Perennial. */
import { deepStrictEqual } from 'node:assert';
import { say } from '@perennial/legacy-erp/demo/program';
import { z } from 'zod';
import { rpc, signIn } from '../tryton/api.ts';
import type { Server } from '../tryton/database.ts';

export const confirm = (what: string, found: unknown, expected: unknown): void => {
  deepStrictEqual(
    found,
    expected,
    `${what}: found ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}`,
  );
  say(`confirmed: ${what}: ${found}`);
};

export const confirmCopy = async ({ sql }: Server, url: string): Promise<void> => {
  const lines = await sql(url, 'SELECT count(*), sum("UnitPrice" * "Quantity") FROM "Order Details"');
  confirm('order lines and their value', lines, ['2155|1354458.5900']);
  confirm('the next order', await sql(url, 'INSERT INTO "Orders" DEFAULT VALUES RETURNING "OrderID"'), [
    '11078',
  ]);
};

export const confirmTryton = async (url: string): Promise<void> => {
  const session = await signIn(url);
  const read = async (model: string, field: string, ...domain: unknown[]): Promise<unknown[]> => {
    const params = [domain, 0, null, null, [field], { active_test: false }];
    const rows = await rpc(
      url,
      `model.${model}.search_read`,
      params,
      z.array(z.record(z.string(), z.unknown())),
      session,
    );
    return rows.map((row) => row[field]);
  };
  const create = (model: string, values: object) =>
    rpc(url, `model.${model}.create`, [[values], {}], z.array(z.int()), session);

  confirm('customers in Tryton', (await read('party.party', 'name', ['code', 'like', 'C-%'])).length, 91);
  confirm('suppliers in Tryton', (await read('party.party', 'name', ['code', 'like', 'S-%'])).length, 29);
  confirm('products in Tryton', (await read('product.product', 'name')).length, 77);
  confirm('discontinued products', (await read('product.product', 'name', ['active', '=', false])).length, 8);
  confirm('product 38', await read('product.product', 'name', ['code', '=', 'P-38']), ['Côte de Blaye']);
  confirm(
    'a customer’s city',
    await read('party.address', 'city', ['party.name', '=', 'Berglunds snabbköp']),
    ['Luleå'],
  );
  confirm('a supplier’s city', await read('party.address', 'city', ['party.name', '=', 'Tokyo Traders']), [
    'Tokyo',
  ]);

  confirm(
    'the next party’s id',
    await create('party.party', { name: '康达医疗', addresses: [['create', [{ city: '宁波' }]]] }),
    [121],
  );
  const [unit] = await read('product.template', 'default_uom');
  confirm(
    'the next product’s id',
    await create('product.template', { name: '无菌导管', default_uom: unit, products: [['create', [{}]]] }),
    [78],
  );
};
