/** What a test file's path says about it: `journey`, `flow`, `store`, `server`, `slow` or `unit`. */
export const kindOf = (path: string): string =>
  path.startsWith('test/') ? 'journey' : (/\.(flow|store|server|slow)\.test\.ts$/.exec(path)?.[1] ?? 'unit');

export const usesServers = (path: string): boolean => ['flow', 'store', 'server'].includes(kindOf(path));
