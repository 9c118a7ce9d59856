import { highlightsOf, reportLetter } from '@perennial/compose/quarterly-report/highlights';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { notify, type Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { findRecipients, ownersOf } from '@perennial/store/platform/notification/recipients';
import type { JobDeps } from '../../../background.ts';
import { byEmail } from '../../../contracts/report/link/url.ts';
import { annualMessages, annualWords } from '../messages.ts';
import { type AnnualReview, offeredOptions, reportedYear, reportOf } from '../rules.ts';

/** Both sides are notified of a success, and only the vendor of a refusal. The owner gets a personal link. */
export const deliveriesOf = async (
  { store, now, consoleUrl }: Pick<JobDeps, 'store' | 'now' | 'consoleUrl'>,
  scope: Scope,
  review: AnnualReview,
  approval: ApprovalRecord,
  isRenewalNext: boolean,
): Promise<Delivery[]> => {
  const [{ tenant, customer, no }, report] = [review, reportOf(review)];
  const outcome = approval.state === 'approved' ? 'signed' : 'returned';
  const url = `${consoleUrl}/annual-reviews/${no}`;
  const shared = { id: `annual-review/${tenant}/${approval.no}`, tenant, customer, about: no, now: now() };
  const notice = ({ locale }: Recipient): Delivery['payload'] => {
    const subject = annualMessages(locale)(`mail.${outcome}`, {
      no,
      ...annualWords(report, locale),
    });
    return { subject, text: `${subject}\n\n${url}` };
  };
  const titles = await store.quarterlyReports.titles(scope, report);
  const vendor = (await store.identity.vendors.get(tenant))?.name;
  const letter = ({ locale }: Recipient): Delivery['payload'] => {
    const t = annualMessages(locale);
    const subject = t('mail.letter', annualWords(report, locale));
    const highlights = highlightsOf(reportedYear(report), locale, titles);
    const offers = offeredOptions(review.hasNoOffer ? [] : report.renewal.options).map(({ option }) =>
      t('summary.renewal', annualWords(report, locale, option)),
    );
    const more =
      offers.length > 0
        ? [...offers, t(isRenewalNext ? 'mail.confirmNext' : 'mail.howToAccept')].join('\n')
        : undefined;
    return { subject, text: reportLetter({ report: subject, highlights, url, vendor, more }, locale) };
  };
  const staff = await findRecipients(store, scope, { of: [null], roles: ['project-manager', 'lead'] });
  const owners = outcome === 'returned' ? [] : (await ownersOf(store, scope, customer)).map(byEmail);
  return [
    ...notify({ ...shared, event: 'quarterly-report', to: staff, text: notice }),
    ...notify({
      ...shared,
      event: 'annual-review',
      to: owners,
      text: letter,
    }),
  ];
};
