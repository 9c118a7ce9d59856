import type { Site } from '@perennial/domain/customers/register/schema';
import type { SecretName } from '@perennial/domain/delivery/migration/plan/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { type ConnectorDeps, isSecretName, type SiteTarget } from '../ports.ts';
import type { DatabaseAddress, ProbeSite } from './port.ts';

export type SiteAddresses = SiteTarget &
  Pick<ProbeSite, 'prometheus' | 'prometheusAuth' | 'isScratch'> &
  Pick<DatabaseAddress, 'atAgent'>;

export const addressesOf = (site: Site): SiteAddresses => {
  const { id, url, connection, readOnlyConnection, prometheus, prometheusAuth, target } = site;
  const variables = Object.entries((target?.kind !== 'agent' && target?.env) || {});
  const ofTarget = variables.flatMap(([name, value]) =>
    isSecretName(value) ? [[name, value] as const] : [],
  );
  const secrets = { ...Object.fromEntries(ofTarget), ...site.secrets };
  return { id, url, connection, readOnlyConnection, prometheus, prometheusAuth, secrets };
};

const withoutScheme = (name: SecretName): string => name.replace(/^\w+:/, '');

/** A site as this process reaches it. `mayFallBack`: `connection` may serve what `readOnlyConnection` may not read. */
export const directSite = (
  site: SiteAddresses,
  { allow, ownHosts, resolveSecret }: Pick<ConnectorDeps, 'allow' | 'ownHosts' | 'resolveSecret'>,
  { mayFallBack = false } = {},
): ProbeSite => {
  const { url, prometheus, prometheusAuth, connection, readOnlyConnection, secrets, isScratch, atAgent } =
    site;
  const database = (name: string | undefined) => async () => {
    if (name === undefined) throw new CodedError(msg('siteTest.noConnection'));
    if (!isSecretName(name)) throw new Error('A connection is named as secret:NAME or env:NAME');
    return { url: await resolveSecret(name), trusted: name.startsWith('env:'), atAgent };
  };
  return {
    url,
    prometheus,
    prometheusAuth,
    isScratch,
    allow,
    ownHosts,
    database: database(readOnlyConnection ?? connection),
    mayFallBack,
    primaryDatabase: readOnlyConnection && connection ? database(connection) : undefined,
    secret: async (name) => {
      // An agent's resolver knows only the secrets in its own file.
      const listed = atAgent ? name : secrets?.[withoutScheme(name)];
      if (listed === undefined)
        throw new CodedError(msg('probe.secretNotListed', { name, key: withoutScheme(name) }));
      return resolveSecret(listed);
    },
    prometheusSecret: (name) => resolveSecret(secrets?.[withoutScheme(name)] ?? name),
  };
};

/** At an agent, secrets come from its own file. The vendor's never leave the vendor. */
export const agentSecrets =
  (secrets: Readonly<Record<string, string>> = {}): ConnectorDeps['resolveSecret'] =>
  async (name) => {
    const key = withoutScheme(name);
    const value = secrets[key];
    if (value === undefined) throw new Error(`The agent's file has no secrets.${key}`);
    return value;
  };
