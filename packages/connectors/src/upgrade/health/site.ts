import type { ConnectorDeps } from '../../ports.ts';
import type { ProbeSite } from '../../probe/port.ts';
import { directSite, type SiteAddresses } from '../../probe/site.ts';
import type { AgentBox } from '../agent/port.ts';
import type { UpgradeTarget, Waiting } from '../ports.ts';

/** `whole`: the value stands for the entire result, as an invariant needs, and not for its first cell. */
export type Measuring = Waiting & { whole?: boolean };

/** Everything a probe may ask of a site. */
export type ProbedSite = SiteAddresses & {
  target: Pick<UpgradeTarget, 'ask'>;
  /** Of the plan that contains the checks. */
  planHash: string;
  planVersion?: 1 | 2;
  /** Environment variables for command probes. */
  env: Record<string, string>;
  deps: Pick<ConnectorDeps, 'resolveSecret' | 'allow' | 'ownHosts'>;
  /** Present if the site's target is an agent. */
  agent?: AgentBox | undefined;
};

/** Version 1 plans were written for the privileges of `connection`. */
export const probeSiteOf = (site: ProbedSite): ProbeSite =>
  directSite(site, site.deps, { mayFallBack: site.planVersion === 1 });
