import { pendingApproval } from '@perennial/domain/platform/approval/pending';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { ApprovalRepository } from '@perennial/store/platform/approval/repository';

type Draft<Input> = (input: Input) => Promise<ApprovalRecord>;

/** Wraps an activity that drafts a workflow's approval, so that the vendor's preset and the parties' names are added. */
export const completed =
  <Input>(approvals: Pick<ApprovalRepository, 'completeDraft'>, draft: Draft<Input>): Draft<Input> =>
  async (input) => {
    const { summary = 'statement' as const, ...record } = await draft(input);
    return pendingApproval(await approvals.completeDraft({ ...record, summary }));
  };
