import type { PerformerRole } from '../manual/rules.ts';
import type { UpgradePlan } from '../plan/rules.ts';
import { aPlan } from './a-plan.ts';

/** A plan in which people do everything, in ten minutes each. */
export const aManualPlan = (over: Partial<UpgradePlan> = {}, role: PerformerRole = 'lead'): UpgradePlan => {
  const told = (text: string) => ({ role, instruction: { zh: `请执行 ${text}`, en: `Please ${text}` } });
  const step = (id: string) => ({ id, run: told(id), timeoutMs: 600_000 });
  return aPlan({
    version: 2,
    recipe: {
      version: step('version'),
      backup: step('backup'),
      restoreCheck: step('restore-check'),
      stop: { ...step('stop'), undo: told('start') },
      snapshot: { ...step('snapshot'), undo: told('restore') },
      apply: [step('install')],
      migrate: [],
    },
    checks: [{ id: 'login', probe: { kind: 'manual', ...told('sign in') } }],
    invariants: [{ id: 'stock', probe: { kind: 'manual', role, query: 'SELECT lot, qty FROM stock' } }],
    ...over,
  });
};
