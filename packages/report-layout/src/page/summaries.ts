import { requestIn, summaryFacts, titleIn } from '@perennial/compose/summary/read';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { summaryMessages } from '@perennial/messages/platform/summary';
import type { PrintedDocument, Section } from './model.ts';

/** Appends what the signers read. `read` returns undefined for an approval that the reader may not see. */
export const withSummaries = async (
  document: PrintedDocument,
  read: (no: string) => Promise<ApprovalRecord | undefined>,
): Promise<PrintedDocument> => {
  const { lang, sections } = document;
  const t = summaryMessages(lang);
  const approvals = await Promise.all(sections.flatMap((section) => section.approvals ?? []).map(read));
  const sectionOf = (approval: ApprovalRecord): Section => ({
    title: t('printed', { title: titleIn(approval, lang) }),
    lead: requestIn(approval, lang),
    appendix: true,
    together: true,
    blocks: [
      {
        kind: 'table',
        columns: [{ title: t('item'), share: 16 }, { title: t('content') }],
        rows: summaryFacts(approval, lang).map(({ label, lines }) => [label, lines.join('\n')]),
      },
    ],
  });
  return {
    ...document,
    sections: [...sections, ...approvals.flatMap((one) => (one?.summary ? sectionOf(one) : []))],
  };
};
