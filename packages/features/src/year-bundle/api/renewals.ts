import { signaturesSection, signedItemOf } from '@perennial/report-layout/page/signatures';
import { renewalMessages, renewalWords } from '../../renewal/messages.ts';
import { agreedText } from '../../renewal/summary.ts';
import type { ExportedYear, Item } from './item.ts';
import { withPage } from './pages/page.ts';

/** The last year of a contract has the renewal that its owner confirmed. */
export const renewals = async (of: ExportedYear): Promise<Item[]> => {
  const { store, scope, contract, year, lang } = of;
  const [renewal] = (await store.renewals.list(scope, { contract: contract.id, state: 'confirmed' })).items;
  const approval = renewal?.approval && (await store.approvals.get(scope, renewal.approval));
  if (!renewal || !approval || year.to !== contract.to) return [];
  const [t, { no }] = [renewalMessages(lang), renewal];
  const item: Item = { folder: 'reports', name: no, subject: `renewal/${no}`, text: agreedText(renewal) };
  const [kind, words] = [t('renewal.singular'), renewalWords(renewal, lang)];
  return [
    withPage(of, item, (fmt) => ({
      kind,
      no,
      title: t('summary.title', words),
      facts: [[fmt.t('fee'), words.fee]],
      sections: [signaturesSection([signedItemOf(kind, approval)], fmt)],
    })),
  ];
};
