/** Runs a check at a site, from the worker or through the site's agent. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { comparisonCheckId, siteForComparison } from '@perennial/domain/delivery/site-data/comparison';
import type { AgentWork } from '@perennial/domain/delivery/upgrade/agent/task';
import { isInSet, needsSignature } from '@perennial/domain/prevention/probe/check-set';
import type {
  AnyProbe,
  CheckSetContent,
  ProbeResult,
  SiteCheck,
} from '@perennial/domain/prevention/probe/rules';
import { english, msg } from '@perennial/messages/message';
import { causeOf } from '../errors.ts';
import type { ConnectorHost } from '../ports.ts';
import type { ProbeSite } from '../probe/port.ts';
import { type ProbeOptions, refusal, runProbe } from '../probe/run.ts';
import { addressesOf, directSite } from '../probe/site.ts';
import { askAgent } from '../upgrade/agent/target.ts';
import { openTarget, targetHostOf } from '../upgrade/open-target.ts';
import type { UpgradeTarget } from '../upgrade/ports.ts';

export type CheckedSite = {
  tenant: string;
  site: Site;
  /** Returns the check set that the customer has signed. Called only for a check that needs it. */
  signed: () => Promise<{ hash: string; content: CheckSetContent } | undefined>;
};

export const noConnection = english('siteTest.noConnection');
export const notSigned = 'The customer has not signed a check set that contains this check.';

const probeSiteOf = (connectors: ConnectorHost, { tenant, site }: CheckedSite): ProbeSite => {
  const host = targetHostOf(connectors, { tenant, site: site.id });
  const { target } = site;
  const open = async (): Promise<UpgradeTarget> => {
    if (!target || target.kind === 'agent')
      throw new Error(`Site ${site.id} needs a checkAgent, or a script target, to run a script`);
    return openTarget(target, host);
  };
  return {
    ...directSite(addressesOf(site), host),
    openTarget: open,
    ask: async (question, waiting) => {
      const opened = await open();
      return opened.ask(question, waiting).finally(opened.close);
    },
  };
};

/** Rejects only if `signal` aborts, or if the signed set cannot be read. */
export const runSiteCheck = async (
  connectors: ConnectorHost,
  of: CheckedSite,
  check: Pick<SiteCheck<AnyProbe>, 'id' | 'probe'>,
  options: ProbeOptions = {},
): Promise<ProbeResult> => {
  const { tenant, site } = of;
  if (!needsSignature(site, check)) return runProbe(check.probe, probeSiteOf(connectors, of), options);
  const set = await of.signed();
  if (!set || !isInSet(set.content, check)) return refusal(notSigned);
  if (site.checkAgent === undefined) {
    const seen = check.id === comparisonCheckId ? siteForComparison(site) : site;
    return runProbe(check.probe, probeSiteOf(connectors, { ...of, site: seen }), options);
  }
  const box = connectors.agentBox?.({ tenant, site: site.id, agent: site.checkAgent });
  if (!box) return refusal(msg('probe.noAgents'));
  const { inputs = [], signal = new AbortController().signal, beat } = options;
  const work: AgentWork = { kind: 'check', setHash: set.hash, id: check.id, inputs: [...inputs] };
  return askAgent(box, work, { signal, ...(beat && { beat }) }).then(
    ({ probed, refused, unavailable }) => probed ?? refusal(refused ?? unavailable ?? msg('probe.noResult')),
    (error: unknown) => {
      signal.throwIfAborted();
      return refusal(causeOf(error));
    },
  );
};
