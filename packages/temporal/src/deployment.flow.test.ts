import { temporalAddress } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { connectTemporal } from './connect.ts';
import { promoteBuild } from './deployment.ts';

test('a build without workers is not promoted', async () => {
  const temporal = await connectTemporal(temporalAddress());
  onTestFinished(() => temporal.connection.close());
  await expect(promoteBuild(temporal, 'typo', 0)).rejects.toMatchObject({
    message: 'No worker of the build typo polls perennial-flow, perennial-io, perennial-copy',
    remedy: expect.stringContaining('WORKER_BUILD_ID=typo'),
  });
});
