import { regulationWork } from '@perennial/domain/contracts/entitlement/service-of';
import { holdingsOfRun, type Meter } from '@perennial/store/contracts/entitlement/meter';
import type { StoreContext } from '@perennial/store/core/context';
import { appendAudit } from '@perennial/store/platform/audit/append';
import { entryOf } from '@perennial/store/platform/audit/entry';
import type { DrawForRegulation } from './port.ts';

export const drawForRegulation =
  ({ rows, transact, now }: StoreContext, meter: Meter): DrawForRegulation =>
  (scope, { id, ...metering }, customers) =>
    transact(async (session) => {
      const { tenant } = scope;
      if (await rows.regulations.findOne({ _id: `${tenant}/${id}` }, { session })) return;
      const run = { tenant, no: `regulation/${id}`, ...metering };
      // An earlier attempt may have drawn and then failed before the regulation was stored.
      const drawn = await rows.holdings.distinct('customer', holdingsOfRun(run), { session });
      const rest = customers.filter((customer) => !drawn.includes(customer));
      const reserved = await meter.reserve(session, scope, run, regulationWork, rest);
      if (reserved === 0 && !run.serviceRequest) return;
      await meter.settle(session, run, regulationWork, { customers: rest, served: rest });
      const noted = { type: 'regulation', id, action: 'regulation.counted', at: now(), record: run };
      await appendAudit(rows, session, [entryOf(scope, noted)]);
    });
