import { agentChecks } from '@perennial/connectors/probe/agent-checks';
import { serveAgent } from '@perennial/connectors/upgrade/agent/serve';
import { windowsTarget } from '@perennial/connectors/upgrade/agent/windows-target';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import type { AgentConfig } from '@perennial/domain/delivery/upgrade/agent/schema';

/** Steps run in `folder` of this machine, whose `.perennial` is their journal. They search `path`, unless `env` sets `PATH`. */
export const startAgent = (
  { folder, env = {}, secrets = {}, facts, checks: own, siteUrl, databases, cover, ...config }: AgentConfig,
  log: (line: string) => void,
  path?: string,
): { stop: () => Promise<void> } => {
  const seen = { env: { ...env, ...secrets }, secrets: Object.values(secrets) };
  const target =
    process.platform === 'win32'
      ? windowsTarget(folder)
      : journalTarget(localShell(path), { folder, facts, ...seen });
  log(`agent ${config.id} is polling ${config.url} for steps to run in ${folder}`);
  const checks = own && agentChecks({ ...own, folder, secrets, cover, target, log });
  const site = { siteUrl, env, secrets, checks: own, cover };
  return serveAgent({ config, fetch, now: Date.now, target, checks, site, databases, log });
};
