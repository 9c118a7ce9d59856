/** Whether the installation runs as its operator believes. */
import type { Environment } from '@perennial/devstack/env';
import { changedSettings, keptSettings } from '@perennial/devstack/kept-settings';
import { inspectAnchors } from '@perennial/store/platform/audit/restored-tenants';
import { parseMasterKey } from '@perennial/store/platform/master-key/ring';
import { type Finding, failed, ok, unknown } from './finding.ts';

export const checkSettings = (dir: string, env: Environment): Finding => {
  const changed = changedSettings(dir, env);
  if (changed.length === 0)
    return ok(
      `the running stack uses ${Object.keys(keptSettings(dir, {})).sort().join(', ') || 'the defaults'}`,
    );
  return failed(
    `the running stack was started without this shell's ${changed.join(', ')}`,
    'run `perennial down`, then `perennial up` from this shell',
  );
};

export const checkSealing = async (
  uri: string,
  key: string | undefined,
  anchors: { folder: string | undefined; uri: string | undefined },
): Promise<Finding> => {
  const ring = parseMasterKey(key);
  if (!ring) return unknown('not checked, because the master key is not known', 'set PERENNIAL_MASTER_KEY');
  const stopped = await inspectAnchors(uri, { anchors, ring });
  if (stopped.length === 0) return ok('no log is behind its anchor');
  return failed(
    `the log of ${stopped.join(', ')} is older than its anchor, so nothing new is sealed`,
    'a security administrator runs `perennial audit restored --reason TEXT`',
  );
};
