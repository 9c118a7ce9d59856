/** Compares all of a site's tables and files before and after an upgrade or a rollback. */
import type { DataChange, SiteAnswer } from '@perennial/definitions/site-upgrade/activities';
import { systemActor } from '@perennial/domain/scope/rules';
import { inAddedParts } from '@perennial/domain/upgrade/data/differences';
import { coverageOf, draftOf, type Expectation, evaluateData } from '@perennial/domain/upgrade/data/evaluate';
import { mergeNames } from '@perennial/domain/upgrade/data/names';
import { changesBetween, unreadIn } from '@perennial/domain/upgrade/data/reading';
import { type Comparison, dataCheck } from '@perennial/domain/upgrade/site/rules';
import { asEvidence, evidenceIn, multiline, type Text, toField } from '@perennial/messages/message';
import { clipLines } from '../flow/capped.ts';
import type { OpenSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import type { Observation } from './observations.ts';
import { readData } from './read-data.ts';

type Change = NonNullable<DataChange['change']>;

/** Only a version 2 plan is stopped, and only by what it could be expected to compare. */
const observationOf = (
  { plan }: OpenSite,
  { verdict, ...evidence }: Comparison,
  failures: readonly Text[],
  since: number,
): Observation => {
  const stops = plan.version > 1 && (verdict === 'failed' || failures.length > 0);
  return {
    id: dataCheck,
    verdict: stops ? verdict : 'passed',
    ...(!stops && verdict !== 'passed' && { warning: true }),
    ...evidence,
    ...toField('summary', clipLines(evidenceIn(evidence))),
    tookMs: Date.now() - since,
  };
};

export const recordData = async (
  { store }: SiteDeps,
  site: OpenSite,
  change: Change,
): Promise<Observation> => {
  const name = change === 'upgrade' ? 'before' : 'live';
  const reading = await readData(site, { saveAs: name });
  await store.siteUpgrades.readings.put(site.record, name, reading);
  const { tables, files, at } = reading;
  const { failures, gaps } = unreadIn(reading);
  const evidence = asEvidence(multiline([...failures, ...gaps, ...coverageOf(reading, site.plan.data)]));
  const isRead = failures.length === 0 && (tables ?? files) !== undefined;
  return observationOf(site, { verdict: isRead ? 'passed' : 'inconclusive', ...evidence }, failures, at);
};

const expectationOf = async (
  { store }: SiteDeps,
  { plan, record }: OpenSite,
  change: Change,
): Promise<Expectation> => {
  const { data } = plan;
  if (change === 'restore') return { kind: 'restore', declared: {}, data };
  const { tenant, upgrade: no, wave, planHash } = record;
  const release = await store.releases.get({ tenant, actor: systemActor, requestId: no }, plan.release);
  const declared = mergeNames(release?.mayChange, plan.mayChange);
  if (release?.mayChange) return { kind: 'declared', declared, data };
  if (wave === 0 && change === 'upgrade') return { kind: 'draft', declared, data };
  // Other sites use the draft that the signers saw, even if the rehearsal was repeated since.
  const draft =
    wave === 0
      ? (await store.siteUpgrades.readings.get(record, 'after'))?.draft
      : (await store.upgrades.warnings({ tenant, no })).find((one) => one.planHash === planHash)?.mayChange;
  return { kind: 'declared', declared: mergeNames(declared, draft), data };
};

export const compareWithEarlier = async (
  deps: SiteDeps,
  site: OpenSite,
  change: Change,
): Promise<{ seen: Observation } & Pick<SiteAnswer, 'comparison' | 'undoMayLose'>> => {
  const { readings } = deps.store.siteUpgrades;
  const { plan, record } = site;
  const restores = change === 'restore';
  const name = change === 'undo-live' ? 'live' : 'before';
  const earlier = await readings.get(record, name);
  const expectation = await expectationOf(deps, site, change);
  const now = await readData(site, {
    saveAs: change === 'upgrade' ? 'after' : undefined,
    earlier: { name, reading: earlier },
    declaredFiles: expectation.declared.files,
  });
  const changes = changesBetween(earlier, now);
  const { verdict, ...evidence } = evaluateData(now, changes, expectation);
  const seen = observationOf(site, { verdict, ...evidence }, changes.failures, now.at);
  if (change !== 'upgrade') {
    // Undone steps are verified by the plan's invariants. A restore is verified only by comparing the data.
    const isByInvariants = !restores && verdict === 'inconclusive' && plan.invariants.length > 0;
    return {
      seen,
      comparison: {
        verdict: isByInvariants ? 'passed' : verdict,
        ...asEvidence(clipLines(evidenceIn(evidence), 1_000)),
      },
    };
  }
  const draft = expectation.kind === 'draft' ? draftOf(changes, expectation) : undefined;
  await readings.put(record, 'after', { ...now, draft });
  const hasAdded = earlier?.tables !== undefined && inAddedParts(changes.tables, earlier.tables).length > 0;
  return { seen, undoMayLose: hasAdded };
};
