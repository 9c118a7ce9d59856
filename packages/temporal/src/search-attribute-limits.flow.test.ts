import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { Client, Connection } from '@temporalio/client';
import { msToTs } from '@temporalio/common';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { ensureSearchAttributes } from './search-attributes.ts';
import { startTicket } from './start-ticket.ts';

const patiently = { timeout: 30_000, interval: 100 };
let connection: Connection;
beforeAll(async () => {
  connection = await Connection.connect({ address: temporalAddress().address });
});
afterAll(() => connection.close());

const namespaceWith = async (...keywords: string[]): Promise<string> => {
  const namespace = freshName('shared');
  await connection.workflowService.registerNamespace({
    namespace,
    workflowExecutionRetentionPeriod: msToTs('1d'),
  });
  const searchAttributes = Object.fromEntries(keywords.map((name) => [name, 2]));
  await vi.waitFor(
    () => connection.operatorService.addSearchAttributes({ namespace, searchAttributes }),
    patiently,
  );
  return namespace;
};

/** The real server behind an operator service that refuses, as that of Temporal Cloud does. */
const restricted = (): Connection => {
  const refuse = () =>
    Promise.reject(
      Object.assign(new Error('denied'), { code: 7, details: 'Request unauthorized.', metadata: {} }),
    );
  const operatorService = { listSearchAttributes: refuse, addSearchAttributes: refuse };
  return Object.create(connection, { operatorService: { value: operatorService } });
};

test('beside three foreign keywords, a ticket starts and is found by exact values', async () => {
  const namespace = await namespaceWith('Aa', 'Bb', 'Cc');
  await ensureSearchAttributes(connection, namespace);
  await ensureSearchAttributes(connection, namespace);
  const client = new Client({ connection, namespace });
  const { record, terms } = aTicket({ level: 'P1' });
  const start = { workflowId: 'ticket/north/T-1', input: { record, terms }, taskQueue: 'nobody', ...record };
  await vi.waitFor(() => startTicket(client, { ...start, module: 'stock-count' }), patiently);
  const found = async (query: string) => (await client.workflow.count(query)).count;
  await vi.waitFor(
    async () => expect(await found("Module = 'stock-count' AND Priority = 'P1'")).toBe(1),
    patiently,
  );
  expect(await found("Module = 'stock'")).toBe(0);
});

test('four foreign keywords leave no room, and are named', async () => {
  await expect(
    ensureSearchAttributes(connection, await namespaceWith('Aa', 'Bb', 'Cc', 'Dd')),
  ).rejects.toMatchObject({
    message: expect.stringContaining('Aa, Bb, Cc, Dd'),
    remedy: expect.stringContaining('namespace of its own'),
  });
});

test('an attribute of another type is refused', async () => {
  await expect(ensureSearchAttributes(connection, await namespaceWith('SlaDueAt'))).rejects.toThrow(
    'SlaDueAt exists',
  );
});

test('without the operator service, existing attributes pass and missing ones get their command', async () => {
  await ensureSearchAttributes(restricted(), temporalAddress().namespace);
  const namespace = await namespaceWith('Aa');
  await expect(ensureSearchAttributes(restricted(), namespace)).rejects.toMatchObject({
    message: expect.stringContaining('lacks 12 search attributes'),
    remedy: expect.stringMatching(
      /tcld namespace search-attributes add .*Tenant=Keyword .*SlaDueAt=Datetime$/,
    ),
  });
});
