import type { UpgradeFinding } from '@perennial/definitions/delivery/upgrade/activities';
import { checkUpgrade } from '@perennial/domain/delivery/upgrade/check/check';
import type { UpgradeFacts } from '@perennial/domain/delivery/upgrade/check/facts';
import { warningsOf } from '@perennial/domain/delivery/upgrade/check/warnings';
import { withRemedy } from '@perennial/domain/input/advice';
import { upgradeFacts } from '@perennial/store/delivery/site/upgrade-facts';
import { capped, clip, clippedEvidence } from '../../platform/flow/capped.ts';
import type { UpgradeDeps } from './deps.ts';
import type { OpenUpgrade } from './open-upgrade.ts';
import { rehearsalNotes } from './rehearsal-notes.ts';
import { listWarnings, siteLists } from './site-lists.ts';
import { testSites } from './test-sites.ts';

type Known = Pick<UpgradeFacts, 'rehearsedMs' | 'begun'>;

/** Revalidates the plan against current master data. Warnings are stored for signers and do not block the run. */
export const revalidatePlan = async (
  { store, now, testSite }: UpgradeDeps,
  { scope, plan, planHash, record, sites }: OpenUpgrade,
  known: Known,
): Promise<{ facts: UpgradeFacts; findings: UpgradeFinding[] }> => {
  const { author, change } = record;
  const of = { now: now(), author: author.id, ...known, ...(change === undefined ? {} : { change }) };
  const facts = await upgradeFacts(store, scope, plan, of);
  const found = checkUpgrade(plan, facts);
  const { tenant, no } = record;
  // The check after the rehearsal is the last one before the signatures.
  const pending = sites.filter(({ wave, state }) => wave > 0 && state === 'planned').map(({ site }) => site);
  const tested =
    testSite && known.rehearsedMs !== undefined
      ? await testSites(testSite, tenant, plan, pending)
      : undefined;
  const lists = tested ? await siteLists(store, scope, plan, pending) : [];
  found.push(...(tested?.warnings ?? []), ...lists.flatMap(listWarnings));
  const { warnings: rehearsed, ...drafted } = await rehearsalNotes(store, { scope, record });
  const warnings = warningsOf([...rehearsed, ...found], { planHash, at: facts.now });
  await store.upgrades.noteWarnings({ tenant, no }, { ...warnings, ...drafted });
  const errors = found
    // The workflow enforces the notice period itself.
    .filter(({ level, code }) => level === 'error' && code !== 'notice')
    .map((finding) => ({
      id: clip(`${finding.path} ${finding.message}`),
      verdict: 'failed' as const,
      waivable: false,
      ...clippedEvidence({ ...withRemedy(finding), message: `${finding.message} ${finding.remedy}` }),
    }));
  return { facts, findings: capped([...errors, ...(tested?.findings ?? [])]) };
};
