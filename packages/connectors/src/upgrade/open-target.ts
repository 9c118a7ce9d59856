/** Opens a site's configured target. */

import { encodeLogin } from '@perennial/domain/delivery/site-data/database-url';
import type { ScriptHost, TargetRef } from '@perennial/domain/delivery/upgrade/target/rules';
import { allowedAt, reservedFor } from '@perennial/domain/platform/net/allow';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { type ConnectorDeps, type ConnectorHost, isSecretName } from '../ports.ts';
import type { AgentBox } from './agent/port.ts';
import { agentTarget } from './agent/target.ts';
import { journalTarget } from './journal/open.ts';
import type { UpgradeTarget } from './ports.ts';
import { localShell } from './shell/local.ts';
import type { Shell } from './shell/port.ts';
import { sshShell } from './shell/ssh.ts';

/** Dependencies of one site's targets. */
export type TargetHost = Pick<ConnectorDeps, 'resolveSecret' | 'allow' | 'ownHosts'> & {
  /** Local folders, including subfolders, in which the operator allows this site's scripts. */
  folders: readonly string[];
  agentBox?: (agent: string) => AgentBox;
};

/** Scopes the process-wide dependencies to one site. */
export const targetHostOf = (
  { agentBox, ...host }: ConnectorHost,
  { tenant, site }: { tenant: string; site: string },
): TargetHost => ({
  resolveSecret: (name) => host.resolveSecret(name, tenant),
  allow: allowedAt(host.siteAllow, tenant, site),
  ownHosts: reservedFor(host.siteAllow, tenant, site),
  folders: allowedAt(host.siteFolders ?? [], tenant, site),
  ...(agentBox ? { agentBox: (agent) => agentBox({ tenant, site, agent }) } : {}),
});

export const shellOf = async ({ ssh, folder }: ScriptHost, host: TargetHost): Promise<Shell> => {
  if (ssh) return sshShell({ ...ssh, key: await host.resolveSecret(ssh.key), allow: host.allow });
  if (host.folders.some((open) => folder === open || folder.startsWith(`${open}/`))) return localShell();
  throw new CodedError(msg('site.folderNotAllowed', { folder }));
};

const openJournal = async (ref: ScriptHost, host: TargetHost, more: Record<string, string> = {}) => {
  const env: Record<string, string> = { ...more };
  const secrets: string[] = [];
  for (const [name, value] of Object.entries(ref.env ?? {})) {
    env[name] = isSecretName(value) ? await host.resolveSecret(value) : encodeLogin(value);
    if (isSecretName(value)) secrets.push(env[name]);
  }
  return journalTarget(await shellOf(ref, host), { folder: ref.folder, env, secrets, facts: ref.facts });
};

/** Rejects if a secret is missing or the local folder is not allowed. */
export const openTarget = async (ref: TargetRef, host: TargetHost): Promise<UpgradeTarget> => {
  switch (ref.kind) {
    case 'script':
      return openJournal(ref, host);
    case 'compose':
      return openJournal(ref, host, {
        COMPOSE_PROJECT_NAME: ref.project,
        ...(ref.file === undefined ? {} : { COMPOSE_FILE: ref.file }),
      });
    case 'agent':
      if (!host.agentBox) throw new CodedError(msg('site.agentUnreachable', { id: ref.id }));
      return agentTarget(host.agentBox(ref.id));
  }
};
