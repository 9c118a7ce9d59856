import { quarterSummary } from '@perennial/compose/summary/contract';
import type { QuarterlyReportActivities } from '@perennial/definitions/contracts/quarterly-report/contract';
import { reviewGate } from '@perennial/domain/contracts/quarterly-report/review';
import { pendingApproval } from '@perennial/domain/platform/approval/pending';
import { policies } from '@perennial/domain/platform/approval/policies';
import { systemActor } from '@perennial/domain/scope/rules';
import { statementOf } from '@perennial/messages/billing/statement';
import { localName } from '@perennial/messages/format/name';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import { ApplicationFailure } from '@temporalio/activity';
import { type ReportDeps, scopeOf } from './deps.ts';

/** What is signed is the hash of the frozen report. */
export const askForReview =
  ({ quarterlyReports }: ReportDeps): QuarterlyReportActivities['askForReview'] =>
  async ({ tenant, contract, period }) => {
    const sealed = await quarterlyReports.review(scopeOf(tenant), { contract, period });
    if (!sealed) throw ApplicationFailure.nonRetryable(`there is no contract ${contract}`, 'notFound');
    const { hash, report, review } = sealed;
    if (!review.approval)
      throw ApplicationFailure.nonRetryable(
        `report ${contract}.${period} was already sent without signatures`,
        'report.sent',
      );
    const { customer, title = contract, titleZh = title } = report.contract;
    const short = hash.slice(0, 12);
    return pendingApproval({
      tenant,
      customer,
      no: review.approval,
      attempt: review.attempt,
      openedAt: review.at,
      subject: { type: 'contract', id: contract },
      gate: reviewGate(period),
      title: `${title}, ${period}`.slice(0, 200),
      statement: statementOf((t, locale) =>
        t('quarterlyReport', {
          title: localName({ name: title, nameZh: titleZh }, locale),
          period,
          hash: short,
        }),
      ),
      summary: quarterSummary(report, await quarterlyReports.titles(scopeOf(tenant), report)),
      record: { type: 'quarterly-report', id: `${contract}.${period}`, version: review.attempt, hash },
      // A correction may cost the customer something, so their owner signs it too.
      policy: report.corrects ? policies.document : policies.report,
      author: { id: systemActor.id, name: 'Perennial' },
      seq: 0,
      workflow: { id: approvalWorkflowId(tenant, review.approval) },
    });
  };
