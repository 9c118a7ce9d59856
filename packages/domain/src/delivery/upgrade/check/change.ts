/** The upgrade's entry in the change register. */

import { msg } from '@perennial/messages/message';
import { type ChangeState, type RiskClass, riskClasses } from '../../change/rules.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import type { PlanFinding, UpgradeFacts } from './facts.ts';
import { error } from './find.ts';

const over: readonly ChangeState[] = ['closed', 'rolled-back', 'withdrawn'];

const isLower = (entered: RiskClass, planned: RiskClass): boolean =>
  riskClasses.indexOf(entered) < riskClasses.indexOf(planned);

export const changeFindings = ({ risk }: ValidPlanFields, { change }: UpgradeFacts): PlanFinding[] => {
  if (!change) return [];
  const { no, entry } = change;
  if (!entry) return [error('', 'change', msg('rollout.noChange', { no }), msg('remedy.openChange'))];
  return [
    ...(over.includes(entry.state)
      ? [
          error(
            '',
            'change',
            msg('rollout.changeState', { no, state: entry.state }),
            msg('remedy.openChange'),
          ),
        ]
      : []),
    // The upgrade's own change record is rewritten from the plan.
    ...(entry.kind !== 'upgrade' && risk !== undefined && isLower(entry.risk, risk)
      ? [
          error(
            '/risk',
            'risk',
            msg('rollout.changeRisk', { risk, no, entered: entry.risk }),
            msg('remedy.changeOfRisk', { risk }),
          ),
        ]
      : []),
  ];
};
