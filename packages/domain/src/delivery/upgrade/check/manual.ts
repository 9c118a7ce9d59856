/** Checks a plan's instructions, and the sites at which no script can run. */

import { msg } from '@perennial/messages/message';
import { eligible } from '../../../platform/approval/signers.ts';
import { isCustomerRole } from '../../../scope/rules.ts';
import { isInstruction, rolesFor } from '../manual/rules.ts';
import { instructionsIn } from '../manual/scripted.ts';
import { isScriptless, requiredScripts } from '../manual/scriptless.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import { rehearsalGateOf } from '../rehearsal/rules.ts';
import { isBuiltInSave } from '../site/terms/rules.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { error, warning } from './find.ts';

const maxNamedScripts = 8;

/** Names what the plan would have to run at a site that has no target. */
export const targetFindings = (
  path: string,
  plan: ValidPlanFields,
  { id, hasTarget }: KnownSite,
): PlanFinding[] => {
  const scripts = requiredScripts(plan);
  if (hasTarget || scripts.length === 0) return [];
  const names = scripts.slice(0, maxNamedScripts).map((one) => one.path);
  const remedy = scripts.some(({ text }) => isBuiltInSave(text))
    ? msg('manual.replaceBuiltIn')
    : msg('manual.replaceScripts', { names });
  return [error(path, 'target', msg('rollout.noTarget', { id }), msg('manual.targetOr', { remedy }))];
};

const roleFindings = (
  plan: ValidPlanFields,
  { holders }: UpgradeFacts,
  sites: readonly KnownSite[],
): PlanFinding[] =>
  [...Map.groupBy(instructionsIn(plan), ({ role }) => role)].flatMap(([role, [first]]) =>
    (isCustomerRole(role) ? [...new Set(sites.map(({ customer }) => customer))] : [undefined])
      .filter((customer) => eligible(rolesFor(role), { holders, customer, excluded: [] }).length === 0)
      .map((customer) =>
        error(
          `${first?.path}/role`,
          'role',
          customer ? msg('manual.nobodyAt', { role, customer }) : msg('manual.nobody', { role }),
          msg('manual.grantRole'),
        ),
      ),
  );

/** `sites` includes the rehearsal site. */
export const manualFindings = (
  plan: ValidPlanFields,
  facts: UpgradeFacts,
  sites: readonly KnownSite[],
): PlanFinding[] => {
  const { recipe, rehearsal, invariants, preflight, data } = plan;
  if (!recipe || instructionsIn(plan).length === 0) return [];
  const findings = roleFindings(plan, facts, sites);
  if (rehearsal && rehearsalGateOf(rehearsal) === 'scratch')
    findings.push(
      error('/rehearsal/scratch', 'manual', msg('manual.scratch'), msg('manual.stagingOrWaiver')),
    );
  if (!isScriptless(plan)) return findings;
  if (!isInstruction(recipe.version?.run))
    findings.push(error('/recipe', 'manual', msg('manual.noVersion'), msg('manual.addVersion')));
  if (preflight?.freeBytes !== undefined)
    findings.push(error('/preflight/freeBytes', 'manual', msg('manual.noSpace'), msg('manual.addCheck')));
  if (data?.folders?.length || data?.cover)
    findings.push(warning('/data', 'manual', msg('manual.noFiles'), msg('manual.addCheck')));
  if (invariants?.length === 0 && sites.some(({ addresses }) => !addresses.includes('connection')))
    findings.push(warning('/invariants', 'manual', msg('manual.noInvariants'), msg('manual.addInvariant')));
  return findings;
};
