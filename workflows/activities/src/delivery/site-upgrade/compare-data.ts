/** Compares all of a site's tables and files before and after an upgrade or a rollback. */
import type { DataChange, SiteAnswer } from '@perennial/definitions/delivery/site-upgrade/activities';
import { inAddedParts } from '@perennial/domain/delivery/upgrade/data/differences';
import { draftOf, evaluateData } from '@perennial/domain/delivery/upgrade/data/evaluate';
import { declaredFiles, type Expectation } from '@perennial/domain/delivery/upgrade/data/expectation';
import {
  type Findings,
  migrationFindings,
  productionChanges,
} from '@perennial/domain/delivery/upgrade/data/reach';
import { databasesIn, unreadIn } from '@perennial/domain/delivery/upgrade/data/reading';
import { coverageOf } from '@perennial/domain/delivery/upgrade/data/text';
import { type Comparison, dataCheck } from '@perennial/domain/delivery/upgrade/site/rules';
import { asEvidence, evidenceIn, multiline, type Text, toField } from '@perennial/messages/message';
import { clipLines } from '../../platform/flow/capped.ts';
import type { OpenSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import { expectationOf } from './expectation.ts';
import type { Observation } from './observations.ts';
import { readChanges } from './read-changes.ts';
import { readData, readProduction } from './read-data.ts';
import type { Options } from './read-database.ts';

type Change = NonNullable<DataChange['change']>;

/** Only a version 2 plan is stopped, and only by what it could be expected to compare. */
const observationOf = (
  { plan }: OpenSite,
  { verdict, ...evidence }: Comparison,
  failures: readonly Text[],
  since: number,
  warns = false,
): Observation => {
  const stops = plan.version > 1 && (verdict === 'failed' || failures.length > 0);
  return {
    id: dataCheck,
    verdict: stops ? verdict : 'passed',
    ...(!stops && (warns || verdict !== 'passed') && { warning: true }),
    ...evidence,
    ...toField('summary', clipLines(evidenceIn(evidence))),
    tookMs: Date.now() - since,
  };
};

export const rowsFor = ({
  drafts,
  declared: { rowsAdded = [], rowsDeleted = [] },
}: Expectation): Options['rows'] => ({
  declared: [...rowsAdded, ...rowsDeleted],
  isDraft: drafts === 'all',
});

export const recordData = async (deps: SiteDeps, site: OpenSite, change: Change): Promise<Observation> => {
  const name = change === 'upgrade' ? 'before' : 'live';
  const expectation = await expectationOf(deps, site, change);
  const reading = await readData(site, { saveAs: name, rows: rowsFor(expectation) });
  await readProduction(site, reading);
  await deps.store.siteUpgrades.readings.put(site.record, name, reading);
  const { tables, files, at } = reading;
  const { failures, gaps } = unreadIn(reading);
  const evidence = asEvidence(multiline([...failures, ...gaps, ...coverageOf(expectation, reading)]));
  const isRead = failures.length === 0 && (tables ?? files) !== undefined;
  return observationOf(site, { verdict: isRead ? 'passed' : 'inconclusive', ...evidence }, failures, at);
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
  const isUpgrade = change === 'upgrade';
  const { now, changes } = await readChanges(site, {
    saveAs: isUpgrade ? 'after' : undefined,
    earlier: { name, reading: earlier },
    declaredFiles: declaredFiles(expectation),
    withVolatile: isUpgrade,
    checksPrograms: isUpgrade,
    // Before users return, a difference behind a link is the upgrade's own damage.
    separatesKept: restores && record.rollback?.fromService === true,
    rows: restores ? undefined : rowsFor(expectation),
  });
  const found: Findings = isUpgrade
    ? migrationFindings({ earlier, now, changes }, expectation)
    : { faults: [], warnings: [] };
  if (earlier?.production) {
    await readProduction(site, now);
    // A change that has already failed the rehearsal must not stop the copy's rollback.
    const after = isUpgrade ? undefined : await readings.get(record, 'after');
    found.faults.unshift(
      ...productionChanges(after && after.at > earlier.at ? after : earlier, now, expectation),
    );
  }
  const { verdict, failures, warnings, ...evidence } = evaluateData(
    { earlier, now, changes, ...found },
    expectation,
  );
  const seen = observationOf(site, { verdict, ...evidence }, failures, now.at, warnings.length > 0);
  if (!isUpgrade) {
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
  await readings.put(record, 'after', { ...now, draft: draftOf(now, changes, expectation), warnings });
  const hasAdded = changes.databases.some(({ database, tables }) => {
    const original = databasesIn(earlier).get(database);
    return original && inAddedParts(tables, original).length > 0;
  });
  return { seen, undoMayLose: hasAdded };
};
