/** Runs several programs in one process. Each argument is a JSON array: a program's path, then its arguments. */
import { pathToFileURL } from 'node:url';

for (const program of process.argv.slice(2)) {
  const [path, ...args]: [string, ...string[]] = JSON.parse(program);
  process.argv = [process.execPath, path, ...args];
  await import(pathToFileURL(path).href);
}
