/** Approvals of drills, their reports and account decisions. */
import type { ApprovalRecord } from '@perennial/domain/approval/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { ApprovalDraft } from '@perennial/store/approval/port';
import { approvalFor, type Wanted } from '@perennial/store/protection/approval';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import type { UseCaseDeps } from '../deps.ts';
import { protectionTexts, systemScope, type Text } from './ticket.ts';

export const draftOf = (wanted: Wanted, title: string, statement: Text, openedAt: number): ApprovalDraft => ({
  ...wanted,
  title: title.slice(0, 200).toWellFormed(),
  statement: { 'zh-CN': statement(protectionTexts('zh-CN')), en: statement(protectionTexts('en')) },
  author: { id: systemActor.id, name: 'Perennial' },
  openedAt,
});

/** Requests the approval once. Undefined while another approval of the same gate is open. */
export const requestSignature = async (
  { store, wake }: UseCaseDeps,
  draft: ApprovalDraft,
): Promise<ApprovalRecord | undefined> => {
  const known = await approvalFor(store, draft);
  if (known) return known;
  await store.approvals.request(systemScope(draft.tenant), draft, {
    workflowIdOf: (no) => approvalWorkflowId(draft.tenant, no),
  });
  wake();
  return approvalFor(store, draft);
};
