import { readFileSync } from 'node:fs';
import { siteRow } from '@perennial/domain/customers/register/site';
import { scriptsIn } from '@perennial/domain/delivery/upgrade/plan/scripts';
import { readProduct } from '@perennial/features/prevention/product/rules/read';
import { resolvingReader } from '@perennial/features/prevention/product/rules/resolve-plan';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { exampleFile } from './run.ts';
import { siteEntry } from './sites.ts';

const read = (name) => readFileSync(exampleFile(name), 'utf8').trimEnd();
const { file } = readProduct(parse(read('product.yaml')));

test('Tryton’s product file and the scripts that it calls have at most 80 readable lines', () => {
  const called = new Set(
    scriptsIn(file).flatMap(({ text }) => text.match(/\.\/[\w./-]+|[\w/-]+\.(sh|py)\b/g) ?? []),
  );
  expect([...called]).toEqual(['custom.sh']);
  const lines = ['product.yaml', ...called].flatMap((name) => read(name).split('\n'));
  expect(lines.length).toBeLessThanOrEqual(80);
  expect(lines.filter((line) => line.length > 110)).toEqual([]);
  expect(resolvingReader([file]).parsePlan(read('plan.yaml'))).toHaveProperty('plan.recipe.snapshot.undo');
});

test.each([false, true])('a site adds at most 6 lines (with an agent: %s)', (hasAgent) => {
  const entry = siteEntry(
    { id: 'suzhou', url: 'https://erp.example', folder: '/srv/erp', env: { PORT: '8000' } },
    hasAgent,
  );
  expect(entry.split('\n').length).toBeLessThanOrEqual(6);
  expect(siteRow.parse({ name: 'Suzhou', customer: 'kangda', ...parse(entry)[0] }).target).toBeDefined();
});
