/** What a site is asked before an older plan runs, and after a step has failed. */
import { builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { expect, test } from 'vitest';
import { fullDisk } from './full-disk.ts';
import { olderStepsAreExact } from './older-steps.ts';

const { signal } = new AbortController();
const printing = (output, exitCode = 0) => ({ ask: async () => ({ exitCode, output }) });

const current = builtInSteps({ engine: 'mysql' });
const older = { ...current, snapshot: { run: current.snapshot.run.replaceAll('--init-command', '') } };

test.each([
  ['current steps', current, { target: printing('lossy') }, []],
  ['an exact server', older, { target: printing('exact\n') }, [{ verdict: 'passed' }]],
  ['a lossy server', older, { target: printing('lossy\n') }, [{ verdict: 'failed', isBinding: true }]],
  ['an error', older, { target: printing('ERROR 1045', 1) }, [{ verdict: 'inconclusive' }]],
  ['an agent', older, { target: printing('exact'), agent: {} }, [{ verdict: 'inconclusive' }]],
])('the pre-flight of a MySQL site with %s', async (_, recipe, probed, expected) => {
  expect(await olderStepsAreExact({ plan: { recipe }, probed, signal })).toMatchObject(expected);
});

test.each([
  ['', 0, 'The disk is full.\n/srv/erp has 0 MB free, and needs 812 MB.'],
  ['tar: write error: No space left on device', 1e9, expect.stringContaining('The disk is full.')],
  ['', 1e9, undefined],
  ['ERROR: relation "lot" does not exist', 0, undefined],
])('a step that fails with "%s" and %d bytes free', async (output, freeBytes, expected) => {
  const site = {
    plan: { recipe: { prerequisites: { run: 'check' } } },
    target: { facts: async () => ({ freeBytes }) },
    probed: { target: printing('/srv/erp has 0 MB free, but needs 812 MB for the backup.', 1) },
    signal,
  };
  expect((await fullDisk(site, { result: 'failed', output }))?.message).toEqual(expected);
});
