/** Whether a plan an upgrade has, or had, was signed: what was begun by it goes back by it, too. */
import type { UpgradeRecord } from './rules.ts';

const signed: readonly string[] = [
  'approved',
  'executing',
] satisfies UpgradeRecord['approvals'][number]['state'][];

/** At every gate at which this plan was asked for, the last time it was; a plan nobody was asked about is not signed. */
export const wasSigned = ({ approvals }: Pick<UpgradeRecord, 'approvals'>, planHash: string): boolean => {
  const last = new Map(
    approvals.filter((one) => one.planHash === planHash).map(({ gate, state }) => [gate, state]),
  );
  return last.has('plan') && [...last.values()].every((state) => signed.includes(state));
};
