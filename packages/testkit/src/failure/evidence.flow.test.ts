import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { dirOf, rootOf } from '@perennial/devstack/here';
import { connectTemporal } from '@perennial/temporal/connect';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freshName, temporalAddress } from '../stack/fresh.ts';
import { keepOnFailure, saveEvidence } from './evidence.ts';

test('a failure keeps its error, the logs and an encrypted history, although another source fails', async () => {
  const name = freshName('evidence');
  const folder = join(dirOf(rootOf()), 'failures', name);
  const encrypted = { metadata: { encoding: Buffer.from('binary/encrypted') }, data: Buffer.from('secret') };
  const payloadCodecs = [{ encode: async (all) => all.map(() => encrypted), decode: async (all) => all }];
  const { client, connection } = await connectTemporal({
    ...temporalAddress(),
    dataConverter: { payloadCodecs },
  });
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const forget = keepOnFailure(() => Promise.reject(new Error('the browser is gone')));
  onTestFinished(async () => {
    forget();
    stderr.mockRestore();
    rmSync(folder, { recursive: true, force: true });
    await connection.close();
  });
  await client.workflow.start('unserved', { workflowId: name, taskQueue: name, args: [1], memo: { a: 1 } });
  await expect.poll(() => client.workflow.count(`WorkflowId = '${name}'`)).toMatchObject({ count: 1 });

  await saveEvidence(name, [new Error('the cause')]);
  expect(readFileSync(join(folder, 'errors.txt'), 'utf8')).toContain('the cause');
  const files = readdirSync(folder, { recursive: true }).join('\n');
  expect(files).toContain('log/temporal.log');
  expect(files).toContain(`histories/${name}.`);
  expect(stderr.mock.lastCall?.[0]).toContain('Not saved: Error: the browser is gone');
});
