import type {
  Bounded,
  Measurement,
  SiteAnswer,
  SiteResult,
} from '@perennial/definitions/delivery/site-upgrade/activities';
import { asEvidence, type Coded, evidenceIn, trusted } from '@perennial/messages/message';
import { briefEvidence, shortened } from '../../platform/flow/capped.ts';
import type { SiteDeps } from './deps.ts';

/** `summary` replaces the evidence in the workflow's result when its beginning is uninformative. */
export type Observation = SiteResult & Partial<Coded<'summary'>>;

/** Stores the full evidence and returns results that fit one payload together with `beside`. */
export const recordObservations = async (
  { store }: Pick<SiteDeps, 'store'>,
  { tenant, upgrade, site, attempt }: Bounded,
  what: string,
  seen: readonly Observation[],
  beside: Partial<Measurement> = {},
): Promise<SiteAnswer> => {
  const results = seen.map(({ id, verdict, ...result }) => ({
    id,
    verdict,
    ...asEvidence(trusted(evidenceIn(result))),
  }));
  await store.siteUpgrades.noteEvidence(
    { tenant, upgrade, site },
    { attempt, what, at: Date.now(), results },
  );
  const told = seen.map(({ id, verdict, tookMs, isBinding, warning, ...result }) => ({
    id,
    verdict,
    tookMs,
    ...(warning && { warning }),
    ...(isBinding ? { isBinding } : {}),
    ...briefEvidence(result),
  }));
  return { results: shortened(told, beside) };
};
