/** Each case adds something that a starting service would repair. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { temporalOf } from '@perennial/devstack/env';
import { setUp } from '@perennial/devstack/set-up';
import { bareDatabase, freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { Connection } from '@temporalio/client';
import mongoose from 'mongoose';
import { afterAll, expect, test } from 'vitest';
import { diagnose, reportText } from './doctor.ts';
import { ok } from './finding.ts';

const [mongodb, namespace, { address }] = [bareDatabase(), freshName('read-only'), temporalAddress()];
const data = mkdtempSync(join(tmpdir(), 'doctor-'));
writeFileSync(join(data, 'master-key'), randomBytes(32).toString('base64'));
const client = new mongoose.mongo.MongoClient(mongodb);
const db = client.db();
const connection = Connection.lazy({ address });
afterAll(async () => {
  await Promise.all([client.close(), connection.close()]);
  rmSync(data, { recursive: true });
});

const state = async () => ({
  documents: (await db.command({ dbHash: 1 })).collections,
  indexes: (await db.stats()).indexes,
  temporal: await Promise.all([
    connection.workflowService.describeNamespace({ namespace }),
    connection.workflowService.listWorkflowExecutions({ namespace }),
    connection.workflowService.listSchedules({ namespace }),
  ]).catch((error: { code?: number }) => error.code),
  files: ['.', ...readdirSync(data)].map((name) => [name, statSync(join(data, name)).mtimeMs]),
});

test.each<[string, () => Promise<unknown>, string]>([
  ['nothing set up', async () => {}, 'never set up'],
  [
    'no master key in use yet',
    () => setUp({ mongodb, temporal: temporalOf({ temporal: address, namespace }) }, () => {}),
    'all in place',
  ],
  ['a missing collection', () => db.dropCollection('jobs'), 'missing: jobs'],
  [
    'an older format',
    () => db.collection('storeInfo').updateOne({}, { $set: { format: 6 } }),
    'has format 6',
  ],
  ['an interrupted restore', () => db.collection('restoring').insertOne({}), 'restore was interrupted'],
])('with %s, doctor changes neither the store, Temporal nor the data folder', async (_, prepare, text) => {
  await prepare();
  const before = await state();
  const env = { MONGODB_URI: mongodb, TEMPORAL_ADDRESS: address, TEMPORAL_NAMESPACE: namespace };
  const report = await diagnose({ cwd: data, data, env }, Date.now, async () => ok('not printed'));
  expect(await state()).toEqual(before);
  expect(reportText(report)).toContain(text);
});
