import type { LineOf } from '../../../input/yaml/lines.ts';
import { withLines } from '../../../input/yaml/with-lines.ts';
import { selectSites } from '../plan/select.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import { approvalFindings } from './approvals.ts';
import { changeFindings } from './change.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { hourFindings } from './hours.ts';
import { manualFindings } from './manual.ts';
import { probeFindings } from './probes.ts';
import { releaseFindings, releaseOf } from './release.ts';
import { requirementFindings } from './requirements.ts';
import { rollbackFindings } from './rollback.ts';
import { scratchFindings } from './scratch.ts';
import { scriptFindings } from './scripts.ts';
import { nameFindings, partFindings, placeOf, rehearsalFindings, versionAt } from './sites.ts';
import { timeFindings } from './times.ts';
import { waveFindings } from './waves.ts';
import { windowsFindings } from './windows.ts';

/** The sites a plan is for, in the order they are divided into waves. */
export const chosenSites = (
  { select, release }: ValidPlanFields,
  { sites }: Pick<UpgradeFacts, 'sites'>,
): KnownSite[] =>
  select && release
    ? selectSites(
        select,
        release,
        sites.map((site) => ({ ...site, installed: site.inventory.installed })),
      )
    : [];

/**
 * Validates a plan against the master data and returns all findings. `plan` may lack invalid fields (see
 * `validPlanFields`). `lineOf`, from `parseUpgradePlan`, adds line numbers.
 */
export const checkUpgrade = (plan: ValidPlanFields, facts: UpgradeFacts, lineOf?: LineOf): PlanFinding[] => {
  const release = releaseOf(plan, facts);
  const all = chosenSites(plan, facts);
  const chosen = all.filter(({ id }) => !facts.begun?.includes(id));
  const takingPart = new Set([plan.rehearsal?.site, ...chosen.map(({ id }) => id)]);
  const withRehearsal = facts.sites.filter(({ id }) => takingPart.has(id));
  // All sites have begun and some still lack the release, so the plan is for retrying those.
  const isForRetries =
    chosen.length === 0 &&
    all.some((site) => versionAt(site, plan.release?.product ?? '') !== plan.release?.version);
  const findings = [
    ...releaseFindings(plan, facts),
    ...nameFindings(plan, facts),
    ...chosen.flatMap((site) => partFindings(placeOf(plan, site.id), plan, site, release)),
    ...rehearsalFindings(plan, facts, release, chosen),
    ...scratchFindings(plan, facts, release, chosen),
    ...probeFindings(plan, withRehearsal),
    ...(plan.select && plan.release && !isForRetries ? waveFindings(plan, chosen) : []),
    ...manualFindings(plan, facts, withRehearsal),
    ...rollbackFindings(plan, release),
    ...scriptFindings(plan, release),
    ...approvalFindings(plan, facts, all),
    ...requirementFindings(plan, facts, chosen),
    ...timeFindings(plan, facts, chosen),
    ...hourFindings(plan, facts),
    ...windowsFindings(plan, withRehearsal),
    ...changeFindings(plan, facts),
  ];
  return lineOf ? withLines(findings, lineOf) : findings;
};
