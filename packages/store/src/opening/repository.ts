import { isWithin } from '@perennial/domain/attainment/in-period';
import { periodOn } from '@perennial/domain/contract/periods';
import { isConclusive } from '@perennial/domain/coverage/rules';
import { perOfClause } from '@perennial/domain/entitlement/open-counter';
import { recordsBegin, recordsCoverage } from '@perennial/domain/opening/records-begin';
import { openingLimits } from '@perennial/domain/opening/rules';
import { instantOn } from '@perennial/domain/time/dates';
import { endOf, startOf } from '../contract/effective.ts';
import type { StoreContext } from '../core/context.ts';
import { recordDays } from './days.ts';
import { customerGaps } from './gaps.ts';
import type { OpeningRepository } from './port.ts';
import { importedIncidents, unmeasuredTickets } from './tickets.ts';
import { writeOpening } from './write.ts';

export const openingRepository = (context: StoreContext): OpeningRepository => {
  const { rows, transact } = context;
  const get: OpeningRepository['get'] = async ({ tenant, customer }, contract) =>
    (
      await rows.openings.findOne({
        _id: `${tenant}/${contract}`,
        ...(customer !== undefined && { customer }),
      })
    )?.record;
  return {
    get,
    gaps: (scope, period) => customerGaps(rows, scope, period),
    put: (scope, contract, input, session) =>
      session
        ? writeOpening(context, session, scope, contract, input)
        : transact((own) => writeOpening(context, own, scope, contract, input)),
    unmeasuredTickets: ({ tenant }, contract, period) =>
      unmeasuredTickets({ rows, tenant, contract }, period),
    async recordsFrom(scope, contract) {
      const entered = (await get(scope, contract.id))?.recordsFrom;
      return recordsBegin(await recordDays({ rows, tenant: scope.tenant, contract }, entered), entered);
    },
    async unmeasured(scope, contract, period) {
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
