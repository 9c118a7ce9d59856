/** `perennial move-out`: stops a local stack, and writes the backup from which another installation continues its work. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { down } from '@perennial/devstack/down';
import type { RemoteTemporal } from '@perennial/devstack/env';
import { movedOutFile } from '@perennial/devstack/moved-out';
import { writeJson } from '@perennial/devstack/process/files';
import { Connection } from '@temporalio/client';
import { type BackupResult, backup, pathFor } from '../backup/backup.ts';
import { failedAs, findInstallation, type RunOptions, withStore } from '../backup/installation.ts';
import { damagedLines, section } from '../backup/report.ts';
import { OperatorFailure } from '../failure.ts';
import { reconcileCommand } from '../reconcile/command.ts';
import { environmentOf, locateTarget } from '../target.ts';
import { busyWorkflows, openRuns } from './obstacles.ts';

type MoveOptions = RunOptions & {
  file?: string | undefined;
  /** How long running steps may take to finish. Default one minute. */
  waitMs?: number;
};

export type MovedOut = BackupResult & { dir: string };

const refuseAny = (ids: string[], problem: string, remedy: string): void => {
  const more = ids.length > 10 ? ` and ${ids.length - 10} more` : '';
  if (ids.length > 0)
    throw new OperatorFailure(
      `Cannot move while ${problem}: ${ids.slice(0, 10).join(', ')}${more}`,
      `${remedy}, then run this again`,
    );
};

const refuseOpenRuns = async (uri: string): Promise<void> =>
  refuseAny(await openRuns(uri), 'migrations or upgrades are open', 'finish or abort them');

const awaitIdle = async (
  temporal: RemoteTemporal,
  { waitMs = 60_000, signal, log }: MoveOptions,
): Promise<void> => {
  const server = { connection: Connection.lazy(temporal.connection), namespace: temporal.namespace };
  try {
    const until = Date.now() + waitMs;
    let busy = await busyWorkflows(server);
    if (busy.length > 0) log('Waiting for running steps to finish.');
    while (busy.length > 0 && Date.now() < until) {
      await sleep(500, undefined, { signal });
      busy = await busyWorkflows(server);
    }
    refuseAny(busy, 'workflows are running a step', 'let them finish (Temporal UI shows what they wait for)');
  } finally {
    await server.connection.close();
  }
};

/** Deletes nothing. If it fails after the stop, `perennial up` starts the stack as it was. */
export const moveOut = async (
  options: MoveOptions,
  stop: (dir: string) => Promise<unknown> = down,
): Promise<MovedOut> => {
  const { dir, ready, temporal } = locateTarget(options);
  if (dir === undefined || !ready || !temporal || !findInstallation(options).running)
    throw new OperatorFailure(
      'No local stack is running, so its workflows cannot be checked',
      'start it with `perennial up`, or name its folder with --data',
    );
  const env = environmentOf(options);
  const file = await pathFor(options.file, options.cwd);
  await refuseOpenRuns(ready.mongodb);
  const { recovered, unresolved } = await reconcileCommand({ ...options, dryRun: true });
  refuseAny(
    [...recovered, ...unresolved].map(({ workflowId }) => workflowId),
    'the store and Temporal disagree',
    'run `perennial reconcile` and resolve what it lists',
  );
  await awaitIdle(temporal, options).catch(failedAs('Checking the workflows', 'run `perennial doctor`'));

  await stop(dir);
  options.log('Perennial stopped. If the next step fails, `perennial up` starts it again.');
  // MONGODB_URI may already name the new installation, whose store must not be backed up instead.
  const stopped = {
    ...options,
    file,
    data: dir,
    env: { ...env, MONGODB_URI: ready.pids.store ? '' : ready.mongodb },
  };
  // A run may have been opened since the first check.
  await withStore(findInstallation(stopped), stopped, refuseOpenRuns);
  const result = await backup(stopped);
  if (result.unreachable > 0)
    throw new OperatorFailure(
      `The bucket is unreachable, so ${file} lacks attachments`,
      'delete that file, run `perennial up`, and move once the bucket is back',
    );
  writeJson(join(dir, movedOutFile), { file, takenAt: result.takenAt });
  return { ...result, dir };
};

export const moveOutLines = ({ file, documents, dir, damaged }: MovedOut): string[] => [
  `Wrote ${file}: ${documents} documents. \`perennial up\` no longer starts in ${dir}.`,
  ...damagedLines(damaged),
  ...section('Next, on the new installation:', [
    `1. Use the same PERENNIAL_MASTER_KEY and AUTH_SECRET. Unless you set them yourself, they are in master-key and auth-secret.json in ${dir}.`,
    '2. Run `perennial setup`, `perennial restore FILE` and `perennial reconcile`.',
    '3. Start the services, and run `perennial doctor`.',
  ]),
];
