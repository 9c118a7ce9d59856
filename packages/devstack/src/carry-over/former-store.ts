import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accepts } from '../daemons/probe.ts';
import type { Place } from '../place.ts';
import type { ChildSpec } from '../process/supervised.ts';
import { ensureProgram } from '../programs.ts';

/** The embedded server of format 1, on the data in `path`. `scratch` takes its configuration file. */
export const formerStoreSpec = async (
  place: Place,
  { path, scratch, port }: { path: string; scratch: string; port: number },
): Promise<ChildSpec> => {
  const config = join(scratch, 'former-store.toml');
  // Rows must not expire between copying and comparing.
  writeFileSync(config, '[storage]\nttl_sweep_seconds = 86400\n');
  return {
    name: 'formerStore',
    command: await ensureProgram('store', place.root),
    args: [
      '--host',
      '127.0.0.1',
      '--port',
      `${port}`,
      '--storage-path',
      path,
      '--config',
      config,
      '--log-file-max',
      '64MB',
      '--cache-size',
      '512M',
      '--sync-on-commit',
    ],
    env: place.env,
    cwd: place.dir,
    log: join(place.dir, 'log', 'former-store.log'),
    graceMs: 8_000,
    ready: () => accepts(port),
  };
};
