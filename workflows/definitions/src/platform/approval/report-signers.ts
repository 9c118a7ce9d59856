import { missingOf } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { getExternalWorkflowHandle, log, patched } from '@temporalio/workflow';
import { type MissingSigners, signersSignal } from './contract.ts';

/** The summaries of upgrades and migrations show the roles of the missing signers. */
export const reportsSigners = ({ state }: ApprovalRecord, parent: string): boolean =>
  state === 'pending' &&
  ((parent.startsWith('upgrade/') && patched('report-signers')) ||
    (parent.startsWith('migration/') && patched('report-migration-signers')));

export const reportSigners = (record: ApprovalRecord, parent: string): Promise<void> => {
  const {
    no,
    openedAt,
    policy: { deadline },
  } = record;
  const roles = missingOf(record).map(({ role }) => role);
  const missing: MissingSigners = { no, roles, dueAt: deadline && openedAt + deadline.afterMs };
  return getExternalWorkflowHandle(parent)
    .signal(signersSignal, missing)
    .catch((error: unknown) => log.warn(`failed to report the signers of ${no} to ${parent}`, { error }));
};
