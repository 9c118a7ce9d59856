import { productFile } from '@perennial/features/prevention/product/model';
import { resolvePlan } from '@perennial/features/prevention/product/rules/resolve-plan';
import { expect, test } from 'vitest';
import { scratchFindings } from './scratch.ts';

const site = { id: 'plant', customer: 'acme' };
const facts = { sites: [site], holders: [{ role: 'customer-owner', customer: 'acme' }] };

const planOf = (stop: string, more = {}) => {
  const commands = { version: 'cat VERSION', stop, start: './erp start', install: './erp install' };
  const file = productFile.parse({
    product: 'erp',
    engine: 'mysql',
    folders: ['files'],
    commands,
    scratch: { copy: ['erp'] },
    ...more,
  });
  return resolvePlan(
    { version: 2, release: { product: 'erp' }, rehearsal: { site: 'plant', scratch: true } },
    [file],
  );
};
const codes = (plan, known = facts, chosen = [site]) =>
  scratchFindings(plan, known, {}, chosen).map(({ code }) => code);

test.each([
  'kill "$(cat "$PWD"/var/erp.pid)" 2>/dev/null',
  'current/data/stop "127.0.0.1:$PORT"',
  'if [ -n "$PERENNIAL_SCRATCH" ]; then ./erp stop; else systemctl stop erp; fi',
])('%s is isolated', (script) => expect(codes(planOf(script))).toEqual([]));

test.each([
  '/bin/systemctl stop erp',
  'docker compose down',
  'pkill erp',
  'kill $(cat "/run/erp.pid")',
  './stop localhost:8000',
])('%s would reach the live site', (script) => expect(codes(planOf(script))).toEqual(['isolation']));

test('an absolute data folder and a Compose target cannot be isolated', () => {
  expect(codes(planOf('true', { folders: ['/files'] }))).toEqual(['isolation']);
  expect(codes(planOf('true'), { ...facts, sites: [{ ...site, isCompose: true }] })).toEqual(['isolation']);
});

test('a waiver needs one customer, its owner, and declared changes', () => {
  const plan = planOf('true', { scratch: undefined });
  expect(codes({ ...plan, mayChange: {} })).toEqual(['waiver']);
  expect(codes(plan, { ...facts, holders: [] }, [{ id: 'other', customer: 'bohai' }])).toEqual([
    'waiver',
    'customers',
    'mayChange',
    'role',
  ]);
});
