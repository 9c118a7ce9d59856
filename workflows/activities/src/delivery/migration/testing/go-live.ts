import { openSession } from '@perennial/connectors/database/postgres/session';
import type { TestPostgres } from '@perennial/connectors/testing/postgres';
import { expect } from 'vitest';
import type { Database, DraftedRun } from './target-world.ts';

export const asSuperuser = async (server: TestPostgres, { url }: Database, sql: string): Promise<void> => {
  const connectionString = server.url.replace(/\/[^/]*$/, new URL(url).pathname);
  const client = await openSession({ connectionString, name: 'test', schema: 'public' });
  await client.query(sql).finally(() => client.end());
};

/** The evidence of each check of `migrate prove --deep` that does not pass. */
export const disproofs = async (run: DraftedRun, inService = true): Promise<string[]> =>
  (await run.prove(inService)).results.flatMap(({ verdict, evidence }) =>
    verdict === 'passed' ? [] : [evidence],
  );

/** Expects every step from the plan's check to the proof to pass. `atGo` runs while the go/no-go is pending. */
export const goLive = async (run: DraftedRun, atGo?: () => Promise<unknown>): Promise<void> => {
  expect(await run.step('probe')).toEqual([]);
  expect(await run.load()).toEqual([]);
  expect(await run.step('compareAll', 'checkLoad')).toEqual([]);
  await atGo?.();
  expect(await run.cutOver()).toEqual([]);
  expect(await run.step('smoke', 'stopDelta')).toEqual([]);
  expect(await disproofs(run)).toEqual([]);
};
