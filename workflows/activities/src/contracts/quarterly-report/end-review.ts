import { reportReturnedText } from '@perennial/compose/quarterly-report/letters';
import type { QuarterlyReportActivities } from '@perennial/definitions/contracts/quarterly-report/contract';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { reportMail, reportRecipients } from '@perennial/features/contracts/report/quarterly/mail';
import type { StoredQuarterlyReport } from '@perennial/store/contracts/quarterly-report/port';
import { isAddressed, notify, type Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { findRecipients } from '@perennial/store/platform/notification/recipients';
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
  const {
    deps,
    scope,
    stored: { report },
    approval,
  } = writing;
  // The approval's record has the name of a correction, and the report that of the original period.
  const period = approval.record.id.slice(report.contract.id.length + 1);
  const to = await reportRecipients(deps, scope, report.contract.customer);
  return notifyOfReport(writing, to, await reportMail(deps, scope, report, period)).filter(isAddressed);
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
