import { removeAccounts } from './accounts-step.ts';
import { end, look } from './end-step.ts';
import { endIdentity } from './identity-step.ts';
import { rewriteRegister } from './register-step.ts';
import { sweepSteps } from './sweep-step.ts';
import type { Treatments } from './treatments.ts';
import { eraseValues } from './values-step.ts';
import type { Step } from './work.ts';

export const firstStep = 'identity';

/**
 * In this order: nobody gets in any more before names are taken away, and the trail comes last, since what was changed
 * before has committed to old values.
 */
export const stepsOf = (treatments: Treatments): Step[] => {
  const sweeps = sweepSteps(treatments);
  return [
    { name: firstStep, page: endIdentity },
    { name: 'accounts', page: removeAccounts },
    { name: 'register', page: rewriteRegister },
    ...sweeps,
    { name: 'audit-values', page: eraseValues },
    { name: 'end', page: end },
    { name: 'look', page: look(treatments) },
  ];
};
