/** Whether the installation runs as its operator believes. */
import type { Environment } from '@perennial/devstack/env';
import { changedSettings } from '@perennial/devstack/started-with';
import { inspectAnchors } from '@perennial/store/audit/restored-tenants';
import { parseMasterKey } from '@perennial/store/master-key/ring';
import { stackSettings } from '../settings/stack-settings.ts';
import { type Finding, failed, ok, unknown } from './finding.ts';

export const checkSettings = (dir: string, env: Environment): Finding => {
  const changed = changedSettings(dir, env, stackSettings());
  if (changed.length === 0) return ok('the running stack has those of this shell');
  return failed(
    `the running stack was started without this shell's ${changed.join(', ')}`,
    'run `perennial down`, then `perennial up` with all of its settings',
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
