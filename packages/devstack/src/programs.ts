/** The programs that are downloaded or built when first needed. */

import { environment } from './env.ts';
import { installed, rootOf, toolsRoot } from './here.ts';
import type { Place } from './place.ts';
import { StartFailure } from './process/await-ready.ts';
import { type DaemonKey, daemonBinary } from './setup/daemons.mjs';
import { SetupFailure } from './setup/failure.mjs';
import { installProgram } from './setup/install.mjs';
import { findMongod, type Mongod } from './setup/mongod.mjs';
import { prebuild } from './setup/prebuild.mjs';

const asStartFailure = (error: unknown): never => {
  throw error instanceof SetupFailure ? new StartFailure(error.message, error.remedy, error.detail) : error;
};

/** Returns the path of the program's binary. @throws StartFailure when no build can be installed. */
export const ensureProgram = (key: DaemonKey, root: string = toolsRoot(environment)): Promise<string> =>
  installProgram(root, key).catch(asStartFailure);

/** `writtenBy`: the release series that last wrote the data. @throws StartFailure */
export const ensureMongod = (place: Place, writtenBy?: string): Promise<Mongod> =>
  findMongod(place.root, place.env, writtenBy).catch(asStartFailure);

/** Where a program's binary is once it has been downloaded. */
export const programPath = (key: DaemonKey): string => daemonBinary(toolsRoot(environment), key);

/** The console and the workflow bundle, which the installed package ships built. @throws StartFailure */
export const ensureBuilds = async (signal: AbortSignal): Promise<void> => {
  if (!installed) await prebuild(rootOf(), signal).catch(asStartFailure);
};
