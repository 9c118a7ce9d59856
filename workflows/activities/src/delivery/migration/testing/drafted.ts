/** Databases of a test, and the plan that `migrate init` would draft between two of them. */
import { openSource } from '@perennial/connectors/database/open-source';
import { openSession } from '@perennial/connectors/database/postgres/session';
import type { TestPostgres } from '@perennial/connectors/testing/postgres';
import { checkPlan } from '@perennial/domain/delivery/migration/check/check';
import { draftPlan } from '@perennial/domain/delivery/migration/draft/draft';
import type { Plan, Source } from '@perennial/domain/delivery/migration/plan/rules';
import { expect } from 'vitest';
import type { Engine } from './random-database.ts';

export const createDatabase = async (server: TestPostgres, name: string) => {
  const admin = await openSession({ connectionString: server.url, name: 'test' });
  await admin.query(`CREATE DATABASE ${name}`);
  await admin.end();
  const url = server.url.replace(/[^/]*$/, name);
  return { url, client: await openSession({ connectionString: url, name: 'erp', schema: 'public' }) };
};

export const connections = { source: 'env:OLD', target: 'env:NEW' } as const;

export const draft = async (kind: Engine, urls: Record<string, string>): Promise<Plan> => {
  const resolve = async (name: string): Promise<string> => urls[name] ?? '';
  const of: Source = { kind, connection: connections.source };
  const [source, target] = await Promise.all([
    openSource(of, resolve),
    openSource({ kind: 'postgres', connection: connections.target }, resolve),
  ]);
  try {
    const [old, fresh] = [await source.introspect(), await target.introspect()];
    const { plan } = draftPlan(old, fresh, {
      source: { connection: connections.source },
      target: { connection: connections.target },
    });
    expect(checkPlan(plan, old, fresh, {}).filter(({ level }) => level === 'error')).toEqual([]);
    return { ...plan, chunk: { rows: 7, lanes: 2 } };
  } finally {
    await Promise.all([source.close(), target.close()]);
  }
};
