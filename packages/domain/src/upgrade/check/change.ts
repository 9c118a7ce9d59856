/** The upgrade's entry in the change register. */
import { type ChangeState, type RiskClass, riskClasses } from '../../change/rules.ts';
import type { SoundFields } from '../plan/sound-fields.ts';
import type { PlanFinding, UpgradeFacts } from './facts.ts';
import { error } from './find.ts';

const over: readonly ChangeState[] = ['closed', 'rolled-back', 'withdrawn'];

const isLower = (entered: RiskClass, planned: RiskClass): boolean =>
  riskClasses.indexOf(entered) < riskClasses.indexOf(planned);

export const changeFindings = ({ risk }: SoundFields, { change }: UpgradeFacts): PlanFinding[] => {
  if (!change) return [];
  const { no, entry } = change;
  if (!entry)
    return [
      error(
        '',
        'change',
        [`there is no change record ${no}`, 'open one for this upgrade'],
        [`没有变更记录 ${no}`, '请为此次升级登记变更'],
      ),
    ];
  return [
    ...(over.includes(entry.state)
      ? [
          error(
            '',
            'change',
            [`the change record ${no} is ${entry.state}`, 'open another one for this upgrade'],
            [`变更记录 ${no} 的状态为 ${entry.state}`, '请为此次升级另行登记变更'],
          ),
        ]
      : []),
    // The upgrade's own entry is written anew with its plan.
    ...(entry.kind !== 'upgrade' && risk !== undefined && isLower(entry.risk, risk)
      ? [
          error(
            '/risk',
            'risk',
            [
              `the plan is ${risk}, and the change record ${no} was entered as ${entry.risk}`,
              `open a change record of the class ${risk}`,
            ],
            [
              `计划的风险等级为 ${risk}，而变更记录 ${no} 登记为 ${entry.risk}`,
              `请登记风险等级为 ${risk} 的变更`,
            ],
          ),
        ]
      : []),
  ];
};
