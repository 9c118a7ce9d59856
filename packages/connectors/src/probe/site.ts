import type { Site } from '@perennial/domain/register/schema';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { type ConnectorDeps, isSecretName, type SiteTarget } from '../ports.ts';
import type { ProbeSite } from './port.ts';

export type SiteAddresses = SiteTarget & Pick<ProbeSite, 'prometheus' | 'prometheusAuth' | 'isScratch'>;

export const addressesOf = (site: Site): SiteAddresses => {
  const { id, url, connection, readOnlyConnection, prometheus, prometheusAuth, target } = site;
  const variables = target?.kind === 'agent' ? undefined : target?.env;
  return { id, url, connection, readOnlyConnection, prometheus, prometheusAuth, variables };
};

/** A site as this process reaches it. `mayFallBack`: `connection` may serve what `readOnlyConnection` may not read. */
export const directSite = (
  { url, prometheus, prometheusAuth, connection, readOnlyConnection, variables, isScratch }: SiteAddresses,
  { allow, resolveSecret }: Pick<ConnectorDeps, 'allow' | 'resolveSecret'>,
  { mayFallBack = false } = {},
): ProbeSite => {
  const database = (name: string | undefined) => async () => {
    if (name === undefined) throw new CodedError(msg('siteTest.noConnection'));
    if (!isSecretName(name)) throw new Error('A connection is named as secret:NAME or env:NAME');
    return { url: await resolveSecret(name), trusted: name.startsWith('env:') };
  };
  return {
    url,
    prometheus,
    prometheusAuth,
    isScratch,
    allow,
    database: database(readOnlyConnection ?? connection),
    fallbackDatabase: mayFallBack && readOnlyConnection && connection ? database(connection) : undefined,
    secret: (name) => {
      const own = variables?.[name.replace(/^\w+:/, '')];
      return resolveSecret(own !== undefined && isSecretName(own) ? own : name);
    },
  };
};

/** At an agent, secrets come from its own file. The vendor's never leave the vendor. */
export const agentSecrets =
  (secrets: Readonly<Record<string, string>> = {}): ConnectorDeps['resolveSecret'] =>
  async (name) => {
    const key = name.replace(/^\w+:/, '');
    const value = secrets[key];
    if (value === undefined) throw new Error(`The agent's file has no secrets.${key}`);
    return value;
  };
