import { refusedOnWindows } from '@perennial/domain/delivery/upgrade/check/windows';
import { msg, sentences } from '@perennial/messages/message';
import { runsOnWindows } from '@perennial/store/delivery/agent/platform';
import { failed, passed, type Tested, type Trial } from './trial.ts';

/** Names what a site on Windows cannot run, before anybody signs it. `scripts` are the ids of its script checks. */
export const platformTrial = (
  { store, scope, site }: Tested,
  upgrade: object | undefined,
  scripts: readonly string[] = [],
): Trial => ({
  id: 'platform',
  run: async () => {
    const { id: sites, target, checkAgent } = site;
    const upgrades = target?.kind === 'agent' && (await runsOnWindows(store, scope, target.id));
    const checks = await runsOnWindows(store, scope, checkAgent);
    if (!upgrades && !checks) return undefined;
    const problems =
      upgrades && upgrade ? refusedOnWindows(upgrade, sites).map(({ problem }) => problem) : [];
    if (checks && scripts.length > 0)
      problems.push(msg('site.windowsPlan', { sites, scripts: scripts.join(', ') }));
    return problems.length > 0
      ? failed(sentences(...problems, msg('site.windowsRemedy')))
      : passed(msg('site.windowsFits'));
  },
});
