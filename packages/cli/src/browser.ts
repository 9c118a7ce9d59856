import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';

const opener: Partial<Record<NodeJS.Platform, readonly [command: string, ...args: string[]]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

/** Returns false if there is no program to open the URL, as on a server. */
export const openBrowser = (
  url: string,
  platform: NodeJS.Platform = process.platform,
  start: (command: string, args: string[], options: SpawnOptions) => ChildProcess = spawn,
): Promise<boolean> =>
  new Promise((resolve) => {
    const [command, ...args] = opener[platform] ?? ['xdg-open'];
    const child = start(command, [...args, url], { stdio: 'ignore', detached: true });
    child.once('error', () => resolve(false));
    child.once('spawn', () => {
      child.unref();
      resolve(true);
    });
  });
