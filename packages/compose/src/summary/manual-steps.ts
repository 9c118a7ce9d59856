import { isInstruction, isManual } from '@perennial/domain/delivery/upgrade/manual/rules';
import { instructionsIn } from '@perennial/domain/delivery/upgrade/manual/scripted';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';

/** What signers must know of a plan's manual steps. Undefined if it has none. */
export const manualLines = (
  plan: UpgradePlan,
  locale: Locale,
): { protection: string; unchecked: string[] } | undefined => {
  const instructions = instructionsIn(plan);
  if (instructions.length === 0) return undefined;
  const t = manualStepMessages(locale);
  const roles = new Set(instructions.map(({ role }) => label(locale, 'role', role)));
  return {
    protection: t('summary.protection', {
      backup: isInstruction(plan.recipe.backup.run) ? 'manual' : 'script',
      rollback: instructions.some(({ path }) => path.endsWith('/undo')) ? 'manual' : 'script',
    }),
    unchecked: [
      t('summary.roles', { roles: new Intl.ListFormat(locale).format(roles) }),
      t('summary.data', { count: plan.invariants.filter(isManual).length }),
    ],
  };
};
