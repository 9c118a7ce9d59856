import type { ConnectorHost } from '@perennial/connectors/ports';
import {
  moduleRow,
  type RegisterName,
  type RegisterRow,
  siteRow,
} from '@perennial/domain/customers/register/schema';
import { ticketCheck } from '@perennial/domain/prevention/probe/ticket-check';
import { expect, test } from 'vitest';
import { type CheckDeps, runChecks } from './run-checks.ts';

const query = { kind: 'data', how: 'sql', query: 'select 1', expect: '1' } as const;
const site = siteRow.parse({ id: 'acme-sh', name: 'A', customer: 'acme', connection: 'secret:ACME_ERP' });
const inventory = moduleRow.parse({
  id: 'inventory',
  name: 'Inventory',
  ownerGroup: 'wms',
  checks: [
    { id: 'first', ...query },
    { id: 'second', ...query },
  ],
});

const deps = (resolveSecret: ConnectorHost['resolveSecret']): CheckDeps => ({
  connectors: { resolveSecret, commands: {}, siteAllow: [] },
  registers: {
    get: async <N extends RegisterName>(_: unknown, name: N) =>
      (name === 'sites' ? site : inventory) as RegisterRow<N>,
  },
});
const check = (tenant: string, resolveSecret: ConnectorHost['resolveSecret']) =>
  runChecks(deps(resolveSecret))({
    tenant,
    site: 'acme-sh',
    module: 'inventory',
    workflowId: `ticket/${tenant}/T-1`,
    attempt: 1,
  });

test("a check asks for the site's connection among the secrets of the ticket's tenant", async () => {
  const asked: string[] = [];
  const results = await check('north', async (name, tenant) => {
    asked.push(`${tenant} ${name}`);
    throw new Error('there is no such secret');
  });
  expect(asked).toEqual(['north secret:ACME_ERP', 'north secret:ACME_ERP']);
  expect(results.map(({ check: id, result }) => [id, result])).toEqual([
    ['first', 'inconclusive'],
    ['second', 'inconclusive'],
  ]);
  expect(results[0]?.evidence).toContain('there is no such secret');
});

test('what a secret holds does not get into the evidence', async () => {
  const results = await check('north', async () => 'oracle://erp:Tr0ub4dor@acme.example');
  expect(results[0]?.evidence).toContain('must be a postgres:// or mysql:// URL');
  expect(JSON.stringify(results)).not.toContain('Tr0ub4dor');
});

test("the site's agent runs the signed checks, and the worker tries the others", async () => {
  const given = [];
  const { connectors } = deps(() => Promise.reject(new Error('there is no such secret')));
  const box = {
    give: async ({ work }) => given.push(work.id),
    look: async () => ({ answer: { probed: { outcome: 'ok', rows: [['2']] } } }),
  };
  const results = await runChecks({
    connectors: { ...connectors, agentBox: () => box },
    registers: { get: async (_, name) => (name === 'sites' ? { ...site, checkAgent: 'plant' } : inventory) },
    checkSets: {
      signed: async () => ({ content: { checks: [ticketCheck('inventory', inventory.checks[0])] } }),
    },
  })({ tenant: 'north', site: site.id, module: 'inventory', workflowId: 'w', attempt: 1 });
  expect(given).toEqual(['ticket/inventory/first']);
  expect(results).toMatchObject([
    { result: 'fail', evidence: 'query answered "2", expected "1"' },
    { result: 'inconclusive', evidence: expect.stringMatching(/no such secret\n.*not signed/) },
  ]);
});
