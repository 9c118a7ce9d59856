/** Makes the safety copy before a rollback, with commands of the signed plan only. */

import { measureCommand } from '@perennial/connectors/upgrade/health/command';
import type { SiteAnswer, SiteStepActivities } from '@perennial/definitions/delivery/site-upgrade/activities';
import type { Loss } from '@perennial/domain/delivery/upgrade/loss/rules';
import { withLines } from '@perennial/domain/delivery/upgrade/loss/text';
import { isInstruction } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { Step } from '@perennial/domain/delivery/upgrade/plan/rules';
import {
  type CopyMethod,
  copyEnv,
  copyMethodOf,
  type EarlierBackup,
  printedLocation,
  readsCopyEnv,
} from '@perennial/domain/delivery/upgrade/safety-copy/method';
import { copyCheck } from '@perennial/domain/delivery/upgrade/safety-copy/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import {
  asEvidence,
  asText,
  english,
  evidenceIn,
  messagesFor,
  msg,
  multiline,
  type Text,
} from '@perennial/messages/message';
import { clip } from '../../platform/flow/capped.ts';
import { atSite, type OpenSite } from './at-site.ts';
import { changesInWindow } from './copy-contents.ts';
import type { SiteDeps } from './deps.ts';
import { fullDisk } from './full-disk.ts';
import { failOnErrorOutput } from './loss-backup.ts';
import { type Observation, recordObservations } from './observations.ts';
import { orderKey } from './order-key.ts';
import { executeStep, observationOf } from './run-step.ts';

type CopyRequest = Parameters<SiteStepActivities['saveCopy']>[0];
type Result = { seen: Observation; copy?: SiteAnswer['copy'] };

const maxWarnings = 10;

const warningsIn = (output: string): string[] => {
  const all = [...output.matchAll(/^WARNING: (.+)$/gm)].map(([, text = '']) => clip(text));
  return all.length > maxWarnings ? [...all.slice(0, maxWarnings), '…'] : all;
};

export const earlierBackups = async (
  { store }: SiteDeps,
  { plan, record }: Pick<OpenSite, 'plan' | 'record'>,
): Promise<EarlierBackup[]> =>
  (await store.siteUpgrades.evidence(record)).flatMap(({ what, attempt, results: [result] }) =>
    what === `run ${plan.recipe.backup.id}` && result?.verdict === 'passed'
      ? { attempt, location: printedLocation(result.evidence) }
      : [],
  );

const failure = (evidence: Text): Result => ({
  seen: { id: copyCheck, verdict: 'failed', ...asEvidence(evidence), tookMs: 0 },
});

/** A staging site has no data that must be kept. */
const withoutCopy = ({ id: step }: Step, { wave }: SiteUpgrade): Result => {
  if (wave > 0) return failure(msg('copy.makeManually', { step }));
  const evidence = msg('copy.impossible', { step });
  return {
    seen: { id: copyCheck, verdict: 'passed', warning: true, ...asEvidence(evidence), tookMs: 0 },
    copy: { caveats: [evidence.message], messages: [evidence] },
  };
};

const runForCopy = async (
  deps: SiteDeps,
  site: OpenSite,
  of: CopyRequest,
  { step, env }: CopyMethod,
): Promise<Observation> => {
  const key = orderKey(of, `${copyCheck}.${step.id}`, 'run');
  const outcome = await executeStep(deps, site, of, { key, step, direction: 'run', env });
  // It was cut off, and its `check` may have found the backup from before the upgrade.
  const isUnproven = outcome.result === 'done' && outcome.exitCode === undefined;
  return observationOf(
    copyCheck,
    isUnproven ? { ...outcome, result: 'unknown' } : failOnErrorOutput(site.plan, outcome),
    await fullDisk(site, outcome),
  );
};

const copyAt = async (deps: SiteDeps, site: OpenSite, of: CopyRequest): Promise<Result> => {
  const { backup, restoreCheck } = site.plan.recipe;
  const earlier = await earlierBackups(deps, site);
  const method = copyMethodOf(site.plan, of.upgrade, earlier);
  if (!method) return withoutCopy(backup, site.record);
  // First, so that the restore follows the copy at once.
  const changes = await changesInWindow(deps, site);
  const seen = await runForCopy(deps, site, of, method);
  if (seen.verdict !== 'passed') return { seen };
  const location = printedLocation(seen.evidence) ?? english('data.backupUnnamed', { step: backup.id });
  if (earlier.some((one) => one.location === location))
    return failure(msg('copy.samePlace', { location: { message: location } }));
  const caveats = warningsIn(seen.evidence).map(asText);
  if (of.holdsSignedLoss && method.step === backup) {
    const test = await runForCopy(deps, site, of, { ...method, step: restoreCheck });
    if (test.verdict !== 'passed') {
      const why = msg('copy.notLoaded', { detail: clip(test.evidence.split('\n').at(-1) ?? '') });
      // A person may go on without a tested copy, and then needs to know where this one is.
      return failure(multiline([why, msg('data.backupAt', { backup: { message: location } })]));
    }
  }
  const notes = [...caveats, ...changes];
  return {
    seen: { ...seen, ...(caveats.length > 0 && { warning: true }) },
    copy: { location, caveats: notes.map(({ message }) => message), ...messagesFor(notes) },
  };
};

export const saveCopy =
  (deps: SiteDeps): SiteStepActivities['saveCopy'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const { seen, copy } = await copyAt(deps, site, of);
      return { ...(await recordObservations(deps, of, `run ${copyCheck}`, [seen])), ...(copy && { copy }) };
    });

/** Finds what would hinder the copy, while users are online. An obstacle counts as an unknown loss, which holds the rollback. */
export const withCopyOutlook = async (deps: SiteDeps, site: OpenSite, loss: Loss): Promise<Loss> => {
  const { plan, record, probed, signal } = site;
  const { backup, prerequisites } = plan.recipe;
  if (isInstruction(site.signedPlan.recipe.backup.run))
    return withLines(loss, 'warnings', [msg('manual.copyByHand')]);
  if (!copyMethodOf(plan, record.upgrade, await earlierBackups(deps, site)))
    return withLines(loss, 'warnings', [msg('copy.willPause', { step: backup.id })]);
  if (!prerequisites || !readsCopyEnv(prerequisites)) return loss;
  const { value, ...measured } = await measureCommand(
    { script: prerequisites.run, timeoutMs: prerequisites.timeoutMs },
    { ...probed, env: { ...probed.env, ...copyEnv } },
    { signal },
  );
  return value === undefined
    ? withLines(loss, 'unknown', [msg('copy.notReady', { detail: evidenceIn(measured) })])
    : { ...loss, warnings: warningsIn(value) };
};
