/** One Temporal and one store for all files of a vitest project; each file brings its own database and queue. */
import type { TestProject } from 'vitest/node';
import { startStack } from './start.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** host:port of the Temporal frontend. */
    temporal: string;
    namespace: string;
    /** URI without a database of its own: use `freshDatabase`. */
    mongodb: string;
    /** The stack's data folder. */
    stackDir: string;
  }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const stack = await startStack({
    storeParameters: [
      // Tests set their clocks into the past, while the server expires rows by the real time.
      'ttlMonitorEnabled=false',
      'enableTestCommands=1',
      // The files of a dropped database stay open for this long. The default of 300 runs out of file descriptors.
      'minSnapshotHistoryWindowInSeconds=10',
    ],
    disposable: true,
  });
  project.provide('temporal', stack.ready.temporal.replace(/^localhost:/, '127.0.0.1:'));
  project.provide('namespace', stack.ready.namespace);
  project.provide('mongodb', stack.ready.mongodb);
  project.provide('stackDir', stack.dir);
  return stack.stop;
}
