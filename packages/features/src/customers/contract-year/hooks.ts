import type { Hooks } from '../../hooks.ts';
import { stepYear } from './actions/step.ts';
import { obligationWork } from './queries/work.ts';

export const hooks: Hooks = {
  work: obligationWork,
  // The owners of obligations follow from the contract, so the year is planned again.
  async afterHandover(deps, tenant, subjects) {
    for (const subject of subjects) {
      const [type, id] = subject.split('/');
      if (type === 'contract-year' && id) await stepYear(deps, { tenant, id });
    }
  },
};
