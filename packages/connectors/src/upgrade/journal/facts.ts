import type { SiteFacts } from '@perennial/domain/delivery/upgrade/target/rules';

/** Parses `name=value` lines, ignoring unknown and invalid ones. */
export const parseFacts = (output: string): SiteFacts => {
  const said = new Map(
    output.split(/\r?\n/).map((line): [string, string] => {
      const at = line.indexOf('=');
      return [line.slice(0, Math.max(at, 0)).trim(), line.slice(at + 1).trim()];
    }),
  );
  const version = said.get('version');
  const free = said.get('free');
  const backupAt = Date.parse(said.get('backup') ?? '');
  return {
    ...(version ? { version } : {}),
    ...(free !== undefined && /^\d+$/.test(free) ? { freeBytes: Number(free) } : {}),
    ...(Number.isNaN(backupAt) ? {} : { backupAt }),
  };
};
