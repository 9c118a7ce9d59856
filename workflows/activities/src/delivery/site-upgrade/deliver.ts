import { OrderRefused } from '@perennial/connectors/upgrade/errors';
import { callTool } from '@perennial/connectors/upgrade/tools/call';
import type { SiteStepActivities } from '@perennial/definitions/delivery/site-upgrade/activities';
import { type Artefact, artefactLimits } from '@perennial/domain/delivery/release/rules';
import { asEvidence, msg, type Text } from '@perennial/messages/message';
import { atSite, type OpenSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import { type Observation, recordObservations } from './observations.ts';

const { partBytes } = artefactLimits;

/** Sends what the site lacks. Returns whether the whole file then has its hash. */
const send = async (
  { store }: SiteDeps,
  site: OpenSite,
  { name, sha256, bytes }: Artefact,
): Promise<boolean> => {
  let { deliver: state } = await callTool(site, { tool: 'deliver', name, sha256 });
  const first = Math.floor((state?.received ?? 0) / partBytes) * partBytes;
  for (let offset = first; offset < bytes && !state?.isVerified; offset += partBytes) {
    // For an agent, intake adds the bytes to its response, so that they are not stored again with the task.
    const part = site.probed.agent
      ? undefined
      : await store.artefacts.part(site.record.tenant, sha256, offset);
    state = (await callTool(site, { tool: 'deliver', name, sha256, offset, data: part?.toString('base64') }))
      .deliver;
  }
  return state?.isVerified === true;
};

/** A file that is at the site already is only checked. */
export const deliverAll = async (deps: SiteDeps, site: OpenSite): Promise<Observation[]> => {
  const { artefacts = [] } = site.plan;
  if (artefacts.length === 0) return [];
  const began = Date.now();
  const seen = (verdict: Observation['verdict'], evidence: Text): Observation[] => [
    { id: 'site.artefacts', verdict, ...asEvidence(evidence), tookMs: Date.now() - began, isBinding: true },
  ];
  for (const artefact of artefacts) {
    const failed = (detail: Text | string) =>
      seen('failed', msg('data.notDelivered', { name: artefact.name, detail }));
    try {
      // The first attempt may have continued a damaged part.
      if (!(await send(deps, site, artefact)) && !(await send(deps, site, artefact)))
        return failed(msg('data.wrongHash'));
    } catch (error) {
      if (error instanceof OrderRefused) return failed(error.message);
      throw error;
    }
  }
  return seen('passed', msg('data.delivered', { names: artefacts.map(({ name }) => name) }));
};

export const deliverArtefacts =
  (deps: SiteDeps): SiteStepActivities['deliverArtefacts'] =>
  (of) =>
    atSite(deps, of, async (site) => recordObservations(deps, of, 'deliver', await deliverAll(deps, site)));
