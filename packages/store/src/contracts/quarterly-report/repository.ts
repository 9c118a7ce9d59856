import {
  isCorrection,
  originalPeriod,
  periodDates,
  periodNames,
  periodRange,
} from '@perennial/domain/contracts/attainment/period';
import { periodOn } from '@perennial/domain/contracts/contract/periods';
import { quarterlyReport } from '@perennial/domain/contracts/quarterly-report/report';
import type { QuarterFacts, QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import type { Corrects } from '@perennial/domain/customers/correction/rules';
import { DomainError } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import type { ContractRepository } from '../contract/repository.ts';
import { type FactDeps, quarterFacts } from './facts.ts';
import type { ReportKey, ReportReview, StoredQuarterlyReport } from './port.ts';
import { noteReview, queueReview, reportReview } from './review.ts';
import { packed, type QuarterlyRow, reportKey, sealedOf } from './row.ts';
import { sendUnsigned } from './send.ts';
import { storedKey } from './stored-key.ts';
import { titlesOf } from './work-done.ts';

type Deps = FactDeps & { contracts: Pick<ContractRepository, 'get' | 'versionAt'> };

const madeOf = (facts: QuarterFacts): StoredQuarterlyReport => {
  const report = quarterlyReport(facts);
  const text = canonicalize(report);
  return { hash: textHash(text), text, report, facts };
};

export const quarterlyReportRepository = (context: StoreContext, deps: Deps) => {
  const { rows, transact, now } = context;
  const factsOf = quarterFacts(context, deps);

  /** As things stand now, or stood when the period ended. */
  const compose = async (scope: Scope, { contract: id, period }: ReportKey) => {
    const name = originalPeriod(period);
    const newest = await deps.contracts.get(scope, id);
    if (!newest) return undefined;
    const { from, to } = periodRange(name, newest.timeZone);
    const until = Math.max(from, Math.min(now(), to));
    const contract = (await deps.contracts.versionAt(scope, id, until - 1)) ?? newest;
    const { tenant, requestId } = scope;
    const reach: Scope = { tenant, customer: contract.customer, actor: systemActor, requestId };
    return factsOf({ scope: reach, contract, period: { name, from, to }, until });
  };

  /** Sealing one of the contract's quarters is the request for its signatures. */
  const requestsReview = async (scope: Scope, { contract: id, period }: ReportKey): Promise<boolean> => {
    const contract = await deps.contracts.get(scope, id);
    if (!contract || scope.actor.kind === 'system') return false;
    return periodNames(period).includes(periodOn(contract, 'quarter', periodDates(period).from).name);
  };

  const seal = async (
    scope: Scope,
    asked: ReportKey,
    corrects?: Corrects,
    { isUnsigned = false } = {},
  ): Promise<StoredQuarterlyReport | undefined> => {
    const key = await storedKey(rows, scope, asked);
    const current = await compose(scope, key);
    if (!current) return undefined;
    const facts = corrects ? { ...current, corrects } : current;
    const { to } = facts.period;
    if (facts.until < to)
      throw new DomainError(
        'report.early',
        msg('report.periodOpen', { period: key.period, end: new Date(to).toISOString() }),
      );
    const { hash, text } = madeOf(facts);
    const isRequested = !isUnsigned && (await requestsReview(scope, key));
    const open: ReportReview = { state: 'open', attempt: 0, approval: '', at: now() };
    const opensReview = ({ review }: QuarterlyRow): boolean =>
      review ? review.state === 'returned' && !isUnsigned : isRequested;
    return transact(async (session) => {
      const _id = reportKey(scope, key);
      const first = await rows.quarterlyReports.findOne({ _id }, { session });
      const due = { tenant: scope.tenant, ...key };
      if (first && opensReview(first)) {
        await queueReview(context, session, due);
        const review: ReportReview = { ...(first.review ?? open), state: 'open', at: now() };
        return sealedOf(await noteReview(context, session, scope, first, review));
      }
      if (first) return sealedOf(first);
      if (isCorrection(key.period) && !corrects) return undefined;
      const { tenant } = scope;
      const { customer } = facts.contract;
      const sealedAt = now();
      const row: QuarterlyRow = {
        _id,
        tenant,
        customer,
        hash,
        sealedAt,
        ...((corrects || isRequested) && { review: open }),
        text: packed(text),
        facts: packed(canonicalize(facts)),
      };
      await rows.quarterlyReports.insertOne(row, { session });
      if (row.review) await queueReview(context, session, due);
      const noted = {
        type: 'quarterly-report',
        id: `${key.contract}.${key.period}`,
        customer,
        action: 'quarterly-report.sealed',
        at: sealedAt,
        record: facts,
        changes: [{ path: '/hash', old: null, new: hash }],
      };
      await appendAudit(rows, session, [entryOf(scope, noted)]);
      return sealedOf(row);
    });
  };

  return {
    ...reportReview(context, seal),
    /**
     * Freezes the facts of a period that is over, and the report made of them, once and for all: the first one stays, and is
     * answered. One that was returned is open to be reviewed again. Undefined as for `read`. With `corrects`, it is a
     * correction, and is due for signatures.
     * @throws DomainError `report.early` while the period goes on, with its end
     */
    seal,
    /** Seals the report like `seal`, but requests no signatures. */
    freeze: (scope: Scope, key: ReportKey): Promise<StoredQuarterlyReport | undefined> =>
      seal(scope, key, undefined, { isUnsigned: true }),
    send: sendUnsigned(context),
    /** The sealed one, or what it would be now. Undefined for a contract that is absent or outside the scope. */
    async read(scope: Scope, asked: ReportKey): Promise<StoredQuarterlyReport | undefined> {
      const key = await storedKey(rows, scope, asked);
      if (!(await deps.contracts.get(scope, key.contract))) return undefined;
      const row = await rows.quarterlyReports.findOne({ _id: reportKey(scope, key) });
      if (row) return sealedOf(row);
      const facts = isCorrection(key.period) ? undefined : await compose(scope, key);
      return facts && madeOf(facts);
    },
    /** Of the tickets that a quarterly report or an annual review lists. The caller has read that report. */
    titles: ({ tenant }: Scope, { workDone }: Pick<QuarterlyReport, 'workDone'>): Promise<Titles> =>
      titlesOf(rows, tenant, workDone),
    /** What the report would be now, even if one is sealed. */
    async current(scope: Scope, key: ReportKey): Promise<QuarterlyReport | undefined> {
      const facts = await compose(scope, key);
      return facts && quarterlyReport(facts);
    },
    /** Each report's corrections follow it. */
    async sealedPeriods(scope: Scope, contract: string): Promise<string[]> {
      if (!(await deps.contracts.get(scope, contract))) return [];
      const prefix = `${scope.tenant}/${contract}`;
      // The character after `/` is `0`.
      const found = await rows.quarterlyReports.distinct('_id', {
        _id: { $gt: `${prefix}/`, $lt: `${prefix}0` },
      });
      return found
        .map((id) => id.slice(prefix.length + 1))
        .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    },
  };
};

export type QuarterlyReportRepository = ReturnType<typeof quarterlyReportRepository>;
