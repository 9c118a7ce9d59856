/** Approvals of drills, their reports and account decisions. */
import { systemActor } from '@perennial/domain/scope/rules';
import type { Wanted } from '@perennial/store/platform/approval/find';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import { protectionTexts, type Text } from './ticket.ts';

export const draftOf = (
  wanted: Wanted & Pick<ApprovalDraft, 'summary'>,
  title: string,
  statement: Text,
  openedAt: number,
): ApprovalDraft => ({
  ...wanted,
  title: title.slice(0, 200).toWellFormed(),
  statement: { 'zh-CN': statement(protectionTexts('zh-CN')), en: statement(protectionTexts('en')) },
  author: { id: systemActor.id, name: 'Perennial' },
  openedAt,
});
