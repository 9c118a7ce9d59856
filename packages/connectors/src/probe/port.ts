import type { SecretName } from '@perennial/domain/delivery/migration/plan/rules';
import type { HttpAuth, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import type { UpgradeTarget } from '../upgrade/ports.ts';

export type DatabaseAddress = {
  url: string;
  /** The operator named it, so it may be an internal address. */
  trusted: boolean;
  /** A site agent connects, from inside a network that may use any address range. */
  atAgent?: boolean | undefined;
};

/** What a probe may use of its site. */
export type ProbeSite = {
  /** A rehearsal's copy, which must not redirect probes to the live site. */
  isScratch?: boolean | undefined;
  url?: string | undefined;
  prometheus?: string | undefined;
  prometheusAuth?: HttpAuth | undefined;
  /** Internal hosts and networks that may be called. */
  allow: readonly string[];
  /** Hosts besides that of `url` that may receive the site's secrets. */
  ownHosts?: readonly string[] | undefined;
  database: () => Promise<DatabaseAddress>;
  /** The site's `connection`, where `database` is its read-only one. */
  primaryDatabase?: ProbeSite['database'] | undefined;
  /** `primaryDatabase` serves a query for which the role of `database` lacks a privilege. */
  mayFallBack?: boolean;
  /** Resolves a name that a probe's author chose. Rejects unless the site lists it. */
  secret?: ((name: SecretName) => Promise<string>) | undefined;
  /** Resolves the names in `prometheusAuth`, which is part of the site's own entry. */
  prometheusSecret?: ProbeSite['secret'];
  /** The site's folder, if this process runs on the site's machine. */
  localFolder?: string;
  ask?: UpgradeTarget['ask'];
  /** For collectors: the shell, more secrets to mask, and the databases that an agent's own file covers. */
  openTarget?: (() => Promise<UpgradeTarget>) | undefined;
  secrets?: readonly string[] | undefined;
  ownDatabases?: readonly string[] | undefined;
};

export type Finding = Omit<ProbeResult, 'at' | 'tookMs'>;

export const numberIn = (text: string | null | undefined): { value?: number } => {
  const value = text === 't' ? 1 : text === 'f' ? 0 : text?.trim() ? Number(text) : Number.NaN;
  return Number.isFinite(value) ? { value } : {};
};

/** A cell, for evidence. */
export const shownValue = (value: string | null | undefined): string =>
  value === undefined ? 'no row' : value === null ? 'null' : `"${value}"`;
