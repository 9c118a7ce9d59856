import { isWithin, type Period } from '@perennial/domain/contracts/attainment/in-period';
import { periodOn } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { type Coverage, isConclusive } from '@perennial/domain/contracts/coverage/rules';
import { perOfClause } from '@perennial/domain/contracts/entitlement/open-counter';
import { recordsBegin, recordsCoverage } from '@perennial/domain/contracts/opening/records-begin';
import { openingLimits, type Unmeasured } from '@perennial/domain/contracts/opening/rules';
import type { Opening } from '@perennial/domain/contracts/opening/schema';
import type { WorkTicket } from '@perennial/domain/contracts/work-done/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { instantOn } from '@perennial/domain/time/dates';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { endOf, startOf } from '../contract/effective.ts';
import { recordDays } from './days.ts';
import { customerGaps } from './gaps.ts';
import type { OpeningChange } from './port.ts';
import { importedIncidents, unmeasuredTickets } from './tickets.ts';
import { writeOpening } from './write.ts';

export const openingRepository = (context: StoreContext) => {
  const { rows, transact } = context;
  /** What was entered, if anything. */
  const get = async ({ tenant, customer }: Scope, contract: string): Promise<Opening | undefined> =>
    (
      await rows.openings.findOne({
        _id: `${tenant}/${contract}`,
        ...(customer !== undefined && { customer }),
      })
    )?.record;
  return {
    get,
    /** The customers whose records do not cover the period. */
    gaps: (scope: Scope, period: Period): Promise<Map<string, Coverage>> => customerGaps(rows, scope, period),
    /**
     * Changes the given fields; a repeat writes nothing. With `session` it joins that transaction, which may have created
     * the contract.
     * @throws DomainError `notFound`, or `request.invalid` at the field that is refused
     */
    put: (scope: Scope, contract: string, input: OpeningChange, session?: Session): Promise<Opening> =>
      session
        ? writeOpening(context, session, scope, contract, input)
        : transact((own) => writeOpening(context, own, scope, contract, input)),
    /** The imported and uncovered tickets that were reported or resolved in the period. */
    unmeasuredTickets: ({ tenant }: Scope, contract: Contract, period: Period): Promise<WorkTicket[]> =>
      unmeasuredTickets({ rows, tenant, contract }, period),
    /** The effective day. It is after the term of a contract that had ended when it was entered. */
    async recordsFrom(scope: Scope, contract: Contract): Promise<string> {
      const entered = (await get(scope, contract.id))?.recordsFrom;
      return recordsBegin(await recordDays({ rows, tenant: scope.tenant, contract }, entered), entered);
    },
    /** Undefined if everything in the period was measured. */
    async unmeasured(scope: Scope, contract: Contract, period: Period): Promise<Unmeasured | undefined> {
      const of = { rows, tenant: scope.tenant, contract };
      const opening = await get(scope, contract.id);
      const days = await recordDays(of, opening?.recordsFrom);
      const recordsFrom = recordsBegin(days, opening?.recordsFrom);
      const coverage = recordsCoverage(contract, recordsFrom, period);
      const tracked = recordsCoverage(contract, recordsBegin({ ...days, lastImported: undefined }), period);
      const keepsFeeReductions = coverage && !isConclusive(coverage) && (!tracked || isConclusive(tracked));
      const imported = await importedIncidents(of, {
        from: Math.max(period.from, startOf(contract), scope.period?.from ?? 0),
        to: Math.min(period.to, endOf(contract), scope.period?.to ?? Infinity),
      });
      // A report shows each allowance for the allowance's own period, which can be longer.
      const used = (opening?.used ?? []).filter(({ service, on }) => {
        const clause = contract.services?.[service];
        const { endsAt } = periodOn(contract, clause ? perOfClause(clause) : 'year', on);
        return instantOn(contract.timeZone, on) < period.to && period.from < endsAt;
      });
      const delivered = (opening?.delivered ?? []).filter(({ on }) =>
        isWithin(instantOn(contract.timeZone, on), period),
      );
      if (!coverage && imported.length + used.length + delivered.length === 0) return undefined;
      return {
        recordsFrom,
        ...(coverage && { coverage }),
        ...(keepsFeeReductions && { keepsFeeReductions }),
        imported: imported.slice(0, openingLimits.listedIncidents),
        importedCount: imported.length,
        used,
        delivered,
      };
    },
  };
};

export type OpeningRepository = ReturnType<typeof openingRepository>;
