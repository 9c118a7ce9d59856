import { regulationWork } from '@perennial/domain/entitlement/service-of';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';
import type { StoreContext } from '../core/context.ts';
import type { Meter } from '../entitlement/meter.ts';
import { holdingsOfRun } from '../entitlement/meter.ts';
import type { DrawForRegulation } from './port.ts';

export const drawForRegulation =
  ({ rows, transact, now }: StoreContext, meter: Meter): DrawForRegulation =>
  (scope, { id, openedAt }, customers) =>
    transact(async (session) => {
      const { tenant } = scope;
      if (await rows.regulations.findOne({ _id: `${tenant}/${id}` }, { session })) return;
      const run = { tenant, no: `regulation/${id}`, openedAt, metered: true } as const;
      // An earlier attempt may have drawn and then failed before the regulation was stored.
      const drawn = await rows.holdings.distinct('customer', holdingsOfRun(run), { session });
      const rest = customers.filter((customer) => !drawn.includes(customer));
      if ((await meter.reserve(session, scope, run, regulationWork, rest)) === 0) return;
      await meter.settle(session, run, regulationWork, { customers: rest, served: rest });
      const noted = { type: 'regulation', id, action: 'regulation.counted', at: now(), record: run };
      await appendAudit(rows, session, [entryOf(scope, noted)]);
    });
