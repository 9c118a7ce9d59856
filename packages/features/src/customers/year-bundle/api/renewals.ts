import { addDays } from '@perennial/domain/time/dates';
import { signaturesSection, signedItemOf } from '@perennial/report-layout/page/signatures';
import { renewalMessages, renewalWords } from '../../renewal/messages.ts';
import { agreedText } from '../../renewal/summary.ts';
import type { ExportedYear, Item } from './item.ts';
import { withPage } from './pages/page.ts';

/** The renewal that the owner confirmed for the time after this year. */
export const renewals = async (of: ExportedYear): Promise<Item[]> => {
  const { store, scope, contract, year, lang } = of;
  const { items } = await store.renewals.list(scope, { contract: contract.id, state: 'confirmed' });
  const renewal = items.find(({ from }) =>
    year.to === contract.to ? from > year.to : from === addDays(year.to, 1),
  );
  const approval = renewal?.approval && (await store.approvals.get(scope, renewal.approval));
  // One that was signed under its annual review is listed there.
  if (!renewal || !approval || approval.subject.type !== 'renewal') return [];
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
