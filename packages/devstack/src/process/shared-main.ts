/** Runs several programs in one process, one after the other. Each argument is a `SharedProgram` in JSON. */
import { pathToFileURL } from 'node:url';
import { environment } from '../env.ts';
import type { SharedProgram } from './shared.ts';

for (const program of process.argv.slice(2)) {
  const { path, args, port }: SharedProgram = JSON.parse(program);
  process.argv = [process.execPath, path, ...args];
  if (port) environment.PORT = port;
  await import(pathToFileURL(path).href);
}
