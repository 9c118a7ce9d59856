/** Counts the users' writes that a rollback discards, and finds the backup that holds them. */

import { OrderRefused } from '@perennial/connectors/upgrade/errors';
import type { LossQuery, SiteStepActivities } from '@perennial/definitions/delivery/site-upgrade/activities';
import { keepsLinkedFiles } from '@perennial/domain/delivery/site-data/scripts/other-files';
import { hiddenTypesIn } from '@perennial/domain/delivery/upgrade/data/reading';
import { limitsOf } from '@perennial/domain/delivery/upgrade/data/text';
import { lostParts, revertedAccess } from '@perennial/domain/delivery/upgrade/loss/count';
import { type Loss, losesData } from '@perennial/domain/delivery/upgrade/loss/rules';
import { lossLines, withLines } from '@perennial/domain/delivery/upgrade/loss/text';
import { isChangedByHand, siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import {
  asEvidence,
  asParam,
  evidenceIn,
  messagesFor,
  msg,
  multiline,
  type Text,
  textsOf,
  toField,
} from '@perennial/messages/message';
import { clip, clipLines, clipText } from '../../platform/flow/capped.ts';
import { atSite, type OpenSite } from './at-site.ts';
import { laterDatabases } from './coverage.ts';
import type { SiteDeps } from './deps.ts';
import { connectionsAgree } from './identity.ts';
import { keepLossBackup } from './loss-backup.ts';
import { type Observation, recordObservations } from './observations.ts';
import { readChanges } from './read-changes.ts';
import { withCopyOutlook } from './save-copy.ts';

const maxTables = 50;
const maxUnknown = 10;

const lossAt = async ({ store }: SiteDeps, site: OpenSite, { since, restores }: LossQuery): Promise<Loss> => {
  const { readings } = store.siteUpgrades;
  const [before, after] = await Promise.all([
    readings.get(site.record, 'before'),
    readings.get(site.record, 'after'),
  ]);
  // An older one is left from an earlier attempt.
  const upgraded = after && after.at >= (before?.at ?? 0) ? after : undefined;
  // An upgrade that did not get that far is compared with the state that the restore brings back.
  const isUnfinished = restores && !upgraded && before !== undefined;
  const earlier = isUnfinished
    ? ({ name: 'before', reading: before } as const)
    : ({ name: 'after', reading: upgraded } as const);
  const { now, changes } = await readChanges(site, {
    earlier,
    countsWrites: true,
    separatesKept: keepsLinkedFiles(site.plan.recipe.snapshot?.undo),
    withVolatile: true,
    rows: {},
  });
  const { files, failures, gaps } = changes;
  const original = !restores && before?.tables ? before : undefined;
  const scope = { coverage: site.coverage, data: site.plan.data };
  const lost = lostParts(changes.databases, scope, original);
  if (isUnfinished && losesData({ ...lost, files, unknown: [] })) gaps.push(msg('data.includesUpgrade'));
  if (hiddenTypesIn(now).length > 0) gaps.push(...limitsOf(now));
  const reverted = original ? [] : revertedAccess(changes.databases, scope, site.record.writerHolds);
  if (reverted.length > 0) lost.objects = [...(lost.objects ?? []), ...reverted];
  const counted = { since, countedAt: now.at, ...lost, unknown: [] };
  if (original)
    return withLines(
      { ...counted, addedOnly: true },
      'unknown',
      now.tables ? failures : [...failures, ...gaps],
    );
  const { drain, stop } = site.plan.recipe;
  return withLines({ ...counted, ...(files && { files }) }, 'unknown', [
    ...failures,
    ...gaps,
    ...(drain || stop ? [] : [msg('data.neverOffline')]),
  ]);
};

const forWorkflow = ({ tables, objects, volatile, unknown, messages, ...loss }: Loss): Loss => ({
  ...loss,
  tables: tables.slice(0, maxTables),
  ...(tables.length > maxTables && { moreTables: tables.length - maxTables }),
  ...(objects && { objects: objects.slice(0, maxTables) }),
  ...(objects && objects.length > maxTables && { moreObjects: objects.length - maxTables }),
  ...(volatile && { volatile: volatile.slice(0, maxTables) }),
  unknown: [...unknown.slice(0, maxUnknown).map(clip), ...(unknown.length > maxUnknown ? ['…'] : [])],
  ...messagesFor(
    textsOf([...unknown.slice(0, maxUnknown), ...(loss.warnings ?? [])], messages).map(clipText),
  ),
});

export const countLoss =
  (deps: SiteDeps): SiteStepActivities['countLoss'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const isByHand = isChangedByHand(siteTermsOf(site.signedPlan), site.record.begun);
      let counted = await lossAt(deps, site, { ...of, restores: of.restores || isByHand });
      for (const result of await connectionsAgree(deps, site))
        if (result.verdict === 'failed') counted = withLines(counted, 'unknown', [evidenceIn(result)]);
      const later = await laterDatabases(deps, site);
      if (later.length > 0) counted = withLines(counted, 'unknown', later);
      if (isByHand) counted = withLines(counted, 'unknown', [msg('manual.lossUnknown')]);
      const loss = of.checksCopy ? await withCopyOutlook(deps, site, counted) : counted;
      const lines: Text[] =
        losesData(loss) || loss.volatile || loss.files?.kept ? lossLines(loss) : [msg('data.noLoss')];
      let verdict: Observation['verdict'] = 'passed';
      try {
        if (of.saved) loss.backup = await keepLossBackup(deps, site);
        if (loss.backup) lines.push(msg('data.backupAt', { backup: { message: loss.backup } }));
      } catch (error) {
        if (!(error instanceof OrderRefused)) throw error;
        verdict = 'failed';
        lines.unshift(msg('data.notKept', { detail: asParam(error.text) }));
      }
      const evidence = multiline(lines);
      const seen: Observation = {
        id: 'site.loss',
        verdict,
        ...(verdict === 'passed' && losesData(loss) && { warning: true }),
        ...asEvidence(evidence),
        ...toField('summary', clipLines(evidence)),
        tookMs: Date.now() - loss.countedAt,
      };
      return { ...(await recordObservations(deps, of, 'count loss', [seen])), loss: forWorkflow(loss) };
    });
