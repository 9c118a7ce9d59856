/** A sealed report on its way to the customer: asked signatures for, returned or sent. */

import { randomUUID } from 'node:crypto';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { lastEndedPeriod } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { periodOf } from '@perennial/domain/contracts/entitlement/period';
import { reviewGate, reviewNumber } from '@perennial/domain/contracts/quarterly-report/review';
import { sendsUnsigned } from '@perennial/domain/contracts/quarterly-report/sending';
import { isScratchTenant } from '@perennial/domain/platform/vendor/scratch';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { instantOn } from '@perennial/domain/time/dates';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import { attemptSeries, type Guarded, highestAttempt, numberGuard } from '../../platform/number/guard.ts';
import { startJob, startJobs } from '../../platform/start/row.ts';
import { readSettings } from '../../platform/vendor/read-settings.ts';
import { endOf } from '../contract/effective.ts';
import { contractKey } from '../contract/write.ts';
import { openingRepository } from '../opening/repository.ts';
import type { DueReport, ReportKey, ReportReview, StoredQuarterlyReport } from './port.ts';
import { type QuarterlyRow, reportKey, sealedOf } from './row.ts';
import { storedKey } from './stored-key.ts';

/** Writes where the report stands now, with its audit event. */
export const noteReview = async (
  { rows }: Pick<StoreContext, 'rows'>,
  session: Session,
  scope: Scope,
  row: QuarterlyRow,
  review: ReportReview,
): Promise<QuarterlyRow> => {
  const next = { ...row, review };
  await rows.quarterlyReports.replaceOne({ _id: row._id }, next, { session });
  const { state, at, approval } = review;
  const noted = {
    type: 'quarterly-report',
    id: row._id.split('/').slice(1).join('.'),
    customer: row.customer,
    action: `quarterly-report.${state}`,
    at,
    record: { hash: row.hash, review },
    changes: [{ path: '/review', old: row.review?.state ?? null, new: { state, approval } }],
  };
  await appendAudit(rows, session, [entryOf(scope, noted)]);
  return next;
};

/** Has the relay ask for signatures now, instead of the Schedule within the hour. */
export const queueReview = async (
  { rows, now }: StoreContext,
  session: Session,
  report: DueReport,
): Promise<void> => {
  const id = `due-quarterly-reports-${randomUUID()}`;
  const input = { kind: 'quarterly-report', record: report };
  await startJobs(rows).insertOne(startJob({ id, tenant: report.tenant, input, dueAt: now() }), { session });
};

const owesReports = (contract: Contract): boolean =>
  isEntered(contract, 'obligations') ||
  contract.obligations?.schedule?.['quarterly-report']?.every === 'quarter';

/** Only a person sends a report that needs no signatures, or whose period ended before its contract was entered or had records. */
const waitsForPerson = async (
  context: StoreContext,
  tenant: string,
  contract: Contract,
  end: number,
): Promise<boolean> => {
  if (sendsUnsigned(await readSettings(context.rows, tenant), contract)) return true;
  const first = await context.rows.contracts.findOne({ _id: contractKey(tenant, contract.id, 1) });
  if (!first || first.createdAt >= end) return true;
  const scope = { tenant, actor: systemActor, requestId: 'quarterly-report' };
  return instantOn(contract.timeZone, await openingRepository(context).recordsFrom(scope, contract)) >= end;
};

export const reportReview = (
  context: Guarded<StoreContext>,
  seal: (scope: Scope, key: ReportKey) => Promise<StoredQuarterlyReport | undefined>,
) => {
  const { rows, transact, now, numbers = numberGuard() } = context;

  const isDue = async ({ tenant, contract: id, period }: DueReport): Promise<boolean> => {
    const report = await rows.quarterlyReports.findOne(
      { _id: reportKey({ tenant }, { contract: id, period }) },
      { projection: { review: 1 } },
    );
    return report?.review === undefined || report.review.state === 'open';
  };

  return {
    /**
     * Of every vendor, reports that nobody has asked signatures for: of the last quarter, under contracts that were here
     * before it ended, and those that are open again. A report that needs no signatures waits for a person to send it.
     */
    async due(limit: number): Promise<DueReport[]> {
      const at = now();
      const found: DueReport[] = [];
      const open = await rows.quarterlyReports.find({ 'review.state': 'open' }).limit(limit).toArray();
      for (const { _id } of open) {
        const [tenant = '', contract = '', period = ''] = _id.split('/');
        found.push({ tenant, contract, period });
      }
      for await (const { tenant, id, contract } of rows.contracts.find({ latest: true })) {
        if (found.length >= limit) break;
        if (isScratchTenant(tenant) || !owesReports(contract)) continue;
        // A quarter in which the term ends early is reported once the whole quarter is over.
        const quarter = lastEndedPeriod({ ...contract, to: '9997-12-31' }, 'quarter', at);
        if (!quarter || quarter.from > contract.to) continue;
        const { name: period, endsAt: to } = quarter;
        const due = { tenant, ...(await storedKey(rows, { tenant }, { contract: id, period })) };
        // An earlier release may have reported these days with their calendar quarter.
        const lastDay = Math.min(to, endOf(contract)) - 1;
        const byCalendar = { ...due, period: periodOf('quarter', lastDay, contract.timeZone) };
        const isKnown = found.some((one) => JSON.stringify(one) === JSON.stringify(due));
        if (isKnown || !(await isDue(due)) || !(await isDue(byCalendar))) continue;
        if (!(await waitsForPerson({ ...context, numbers }, tenant, contract, to))) found.push(due);
      }
      return found;
    },

    /** Seals the report and notes that signatures are asked for; repeating it answers the same attempt. */
    async review(
      scope: Scope,
      key: ReportKey,
    ): Promise<(StoredQuarterlyReport & { review: ReportReview }) | undefined> {
      if (!(await seal(scope, key))) return undefined;
      const series = attemptSeries(scope.tenant, key.contract, reviewGate(key.period));
      const issued = await highestAttempt(numbers, series);
      const reviewed = await transact(async (session) => {
        const row = await rows.quarterlyReports.findOne({ _id: reportKey(scope, key) }, { session });
        if (!row) return undefined;
        const before = row.review;
        if (before && before.state !== 'open') return { ...sealedOf(row), review: before };
        const attempt = Math.max(before?.attempt ?? 0, issued) + 1;
        const approval = reviewNumber(key.contract, key.period, attempt);
        const review: ReportReview = { state: 'asked', attempt, approval, at: now() };
        return { ...sealedOf(await noteReview(context, session, scope, row, review)), review };
      });
      if (reviewed) numbers.record(series, reviewed.review.attempt);
      return reviewed;
    },

    /** Ends the attempt and queues its letters with it, once. */
    reviewed: (
      scope: Scope,
      key: ReportKey,
      {
        approval,
        state,
        letters,
      }: { approval: string; state: 'returned' | 'sent'; letters: readonly Delivery[] },
    ): Promise<void> =>
      transact(async (session) => {
        const row = await rows.quarterlyReports.findOne({ _id: reportKey(scope, key) }, { session });
        const { review } = row ?? {};
        // Written before, by an attempt whose answer was lost.
        if (!row || review?.state !== 'asked' || review.approval !== approval) return;
        await queueDeliveries(rows, session, letters);
        await noteReview(context, session, scope, row, { ...review, state, at: now() });
      }),
  };
};
