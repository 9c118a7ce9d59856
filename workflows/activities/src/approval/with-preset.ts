import { pendingApproval } from '@perennial/domain/approval/pending';
import type { ApprovalRecord } from '@perennial/domain/approval/rules';
import type { ApprovalRepository } from '@perennial/store/approval/port';

type Draft<Input> = (input: Input) => Promise<ApprovalRecord>;

/** Wraps an activity that drafts a workflow's approval, so that the vendor's preset applies to it. */
export const withPreset =
  <Input>(approvals: Pick<ApprovalRepository, 'applyPreset'>, draft: Draft<Input>): Draft<Input> =>
  async (input) =>
    pendingApproval(await approvals.applyPreset(await draft(input)));
