/** One person seals a quarter's report and mails it, without signatures. */
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { isQuarterOf, sendsUnsigned } from '@perennial/domain/contracts/quarterly-report/sending';
import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import type { StoredQuarterlyReport } from '@perennial/store/contracts/quarterly-report/port';
import { notify } from '@perennial/store/platform/notification/notify';
import type { IntakeDeps } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { reportMail, reportRecipients } from './mail.ts';

const conflict = (message: Message): DomainError => new DomainError('record.illegalTransition', message);

export const mailRecipients = async (store: Store, scope: Scope, customer: string) =>
  (await reportRecipients(store, vendorOf(scope), customer)).flatMap((one) =>
    one.contacts.email ? { ...one, email: one.contacts.email } : [],
  );

/** Safe to repeat: a report is mailed once. */
export const sendQuarterly = async (
  { store, now, urls }: Pick<IntakeDeps, 'store' | 'now' | 'urls'>,
  scope: Scope,
  contract: Contract,
  period: string,
): Promise<StoredQuarterlyReport> => {
  const [{ tenant }, { id, customer }, vendor] = [scope, contract, vendorOf(scope)];
  if (!sendsUnsigned(await store.identity.vendors.settings(tenant), contract))
    throw conflict(msg('report.needsSignatures'));
  if (!isQuarterOf(contract, period))
    throw invalidField('/period', 'notQuarter', msg('report.notQuarter', { period }));
  const to = await mailRecipients(store, scope, customer);
  if (to.length === 0) throw conflict(msg('report.noRecipient'));
  const key = { contract: id, period };
  const sealed = await store.quarterlyReports.freeze(scope, key);
  if (!sealed) throw notFound(msg('contract.notFound', { contract: id }));
  const { report, review } = sealed;
  // An approval can be withdrawn only once its workflow has stored it.
  if (review?.state === 'asked' && !(await store.approvals.get(vendor, review.approval)))
    throw conflict(msg('report.beingRequested'));
  const about = `${id}:${period}`;
  const text = await reportMail({ ...store, consoleUrl: urls.console }, vendor, report, period);
  const letters = notify({
    id: `quarterly-report/${tenant}/${about}`,
    tenant,
    customer,
    about,
    event: 'quarterly-report',
    now: now(),
    to,
    text,
    needsAnswer: true,
  });
  await store.quarterlyReports.send(scope, key, letters);
  return sealed;
};
