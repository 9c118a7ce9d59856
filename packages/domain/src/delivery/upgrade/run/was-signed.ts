/** Earlier plans count too, because a site is rolled back with the plan that upgraded it. */
import type { UpgradeRecord } from './rules.ts';

const signed: readonly string[] = [
  'approved',
  'executing',
] satisfies UpgradeRecord['approvals'][number]['state'][];

/** True if this plan reached the `plan` gate and its latest approval at each gate was granted. */
export const wasSigned = ({ approvals }: Pick<UpgradeRecord, 'approvals'>, planHash: string): boolean => {
  const last = new Map(
    approvals.filter((one) => one.planHash === planHash).map(({ gate, state }) => [gate, state]),
  );
  return last.has('plan') && [...last.values()].every((state) => signed.includes(state));
};
