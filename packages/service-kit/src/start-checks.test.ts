import { expect, test } from 'vitest';
import { runScript } from './testing/run-script.ts';

test('a process starts while its store is down, and exits when the check later fails', async () => {
  const { status, out, err } = await runScript(`
    import { DomainError } from '@perennial/domain/errors';
    import { checkAtStart } from './start-checks.ts';
    const errors = [new DomainError('store.unavailable', { message: 'down' }), Object.assign(new Error('wrong key'), { remedy: 'fix it' })];
    await checkAtStart({ warn() {} }, { store: () => Promise.reject(errors.shift()) });
    console.log('started');
    setTimeout(() => {}, 30_000);
  `);
  expect({ status, out }).toEqual({ status: 2, out: 'started\n' });
  expect(err).toContain('Start-up failed: wrong key\nremedy: fix it\n');
});
