import { reportReturnedText, reportSentText } from '@perennial/compose/quarterly-report/letters';
import type { QuarterlyReportActivities } from '@perennial/definitions/quarterly-report/contract';
import type { ApprovalRecord } from '@perennial/domain/approval/rules';
import { sameAddress } from '@perennial/domain/notice/subscribers';
import type { Scope } from '@perennial/domain/scope/rules';
import { byEmail } from '@perennial/features/report/link/url';
import { isAddressed, notify, type Recipient } from '@perennial/store/delivery/notify';
import { findRecipients, ownersOf } from '@perennial/store/delivery/recipients';
import type { Delivery, StoredQuarterlyReport } from '@perennial/store/ports';
import { type ReportDeps, scopeOf } from './deps.ts';

type Writing = { deps: ReportDeps; scope: Scope; stored: StoredQuarterlyReport; approval: ApprovalRecord };

const notifyOfReport = (
  { deps, scope: { tenant }, stored, approval }: Writing,
  to: Recipient[],
  text: (recipient: Recipient) => Delivery['payload'],
): Delivery[] =>
  notify({
    id: `${approval.workflow.id}/report`,
    tenant,
    customer: stored.report.contract.customer,
    about: approval.no,
    event: 'quarterly-report',
    now: deps.now(),
    to,
    text,
    needsAnswer: true,
  });

const notifyCustomer = async (writing: Writing): Promise<Delivery[]> => {
  const { deps, scope, stored } = writing;
  const customer = await deps.registers.get(scope, 'customers', stored.report.contract.customer);
  if (!customer) return [];
  const { locale } = customer;
  const owners = (await ownersOf(deps, scope, customer.id)).map(byEmail);
  const isOwner = (email: string): boolean =>
    owners.some(({ contacts }) => sameAddress(contacts.email, email));
  // Only an email carries a personal link, which a contact needs to open the report.
  const listed = customer.contacts.flatMap(({ email }, i) =>
    email && !isOwner(email) ? { id: `contact-${i + 1}`, contacts: { email }, locale } : [],
  );
  // Those who may not see the fee cannot open the report.
  const { feeVisibleTo } = await deps.identity.vendors.settings(scope.tenant);
  const to = feeVisibleTo === 'owner' ? owners : [...owners, ...listed];
  const { report } = stored;
  const contract = report.contract.id;
  // The approval's record has the name of a correction, and the report that of the original period.
  const period = writing.approval.record.id.slice(contract.length + 1);
  const letter = {
    report,
    titles: await deps.quarterlyReports.titles(scope, report),
    url: `${deps.consoleUrl}/reports?${new URLSearchParams({ contract, period })}`,
    customer: customer.name,
    vendor: (await deps.identity.vendors.get(scope.tenant))?.name,
  };
  return notifyOfReport(writing, to, (one) => reportSentText(letter, one.locale)).filter(isAddressed);
};

const notifyProjectManagers = async (writing: Writing, signed: boolean): Promise<Delivery[]> => {
  const { deps, scope, stored, approval } = writing;
  const rejection = approval.signatures.find(({ verdict }) => verdict === 'reject');
  const why = signed
    ? ({ kind: 'nobody-to-write-to' } as const)
    : ({ kind: 'returned', by: rejection?.by.name, reason: rejection?.reason } as const);
  const to = await findRecipients(deps, scope, { of: [null], roles: ['project-manager'] });
  return notifyOfReport(writing, to, ({ locale }) => reportReturnedText(stored, why, locale));
};

/** Sends a signed report to the customer's owners and contacts; otherwise tells the project managers why it was not sent. */
export const endReview =
  (deps: ReportDeps): QuarterlyReportActivities['endReview'] =>
  async ({ tenant, contract, period, approval: no, signed }) => {
    const scope = scopeOf(tenant);
    const key = { contract, period };
    const [stored, approval] = await Promise.all([
      deps.quarterlyReports.read(scope, key),
      deps.approvals.get(scope, no),
    ]);
    // A restore has lost the report that was signed. The schedule freezes it again and asks for new signatures.
    if (!stored || (approval && approval.record.hash !== stored.hash)) return;
    if (!approval) throw new Error(`failed to end the review: approval ${no} is not in the store`);
    const writing = { deps, scope, stored, approval };
    const toCustomer = signed ? await notifyCustomer(writing) : [];
    const letters = toCustomer.length > 0 ? toCustomer : await notifyProjectManagers(writing, signed);
    await deps.quarterlyReports.reviewed(scope, key, {
      approval: no,
      state: signed ? 'sent' : 'returned',
      letters,
    });
  };
