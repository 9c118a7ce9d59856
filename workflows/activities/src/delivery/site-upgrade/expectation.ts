import type { DataChange } from '@perennial/definitions/delivery/site-upgrade/activities';
import type { MayChange } from '@perennial/domain/delivery/site-data/rules';
import {
  declaresSchema,
  type Expectation,
  whenUndone,
} from '@perennial/domain/delivery/upgrade/data/expectation';
import { mergeNames } from '@perennial/domain/delivery/upgrade/data/names';
import { systemActor } from '@perennial/domain/scope/rules';
import type { OpenSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';

const draftsOf = (released: MayChange | undefined): Expectation['drafts'] => {
  if (!released) return 'all';
  return declaresSchema(released) ? undefined : 'schema';
};

export const expectationOf = async (
  { store }: SiteDeps,
  { plan, record, coverage, production }: OpenSite,
  change: NonNullable<DataChange['change']>,
): Promise<Expectation> => {
  const scope = { data: plan.data, coverage };
  if (change === 'restore') return { ...scope, after: change, written: {}, declared: { objects: [] } };
  const { tenant, upgrade: no, wave, planHash } = record;
  const release = await store.releases.get({ tenant, actor: systemActor, requestId: no }, plan.release);
  const written = mergeNames(release?.mayChange, plan.mayChange);
  if (wave === 0 && change === 'upgrade') {
    const rehearsal: Expectation = {
      ...scope,
      after: change,
      written,
      declared: written,
      drafts: draftsOf(release?.mayChange),
    };
    if (production && plan.recipe.migrate.length > 0)
      rehearsal.migration = release?.migrations.length ? 'declared' : 'possible';
    return rehearsal;
  }
  // Other sites use the draft that the signers saw, even if the rehearsal was repeated since.
  const draft =
    wave === 0
      ? (await store.siteUpgrades.readings.get(record, 'after'))?.draft
      : (await store.upgrades.warnings({ tenant, no })).find((one) => one.planHash === planHash)?.mayChange;
  const declared = mergeNames(written, draft);
  if (change === 'upgrade') return { ...scope, after: change, written, declared };
  return { ...scope, after: 'undo', written, declared: whenUndone(declared, change === 'undo-live') };
};
