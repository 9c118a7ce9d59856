/** Opens and ends a drill, with its job and the contract's unit. */
import { ticketWork } from '@perennial/domain/contracts/entitlement/service-of';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Meter } from '@perennial/store/contracts/entitlement/meter';
import type { StoreContext } from '@perennial/store/core/context';
import { scheduleJob } from '@perennial/store/platform/job/write';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import { isScheduled, lockSite } from '../../protection/queries/opening.ts';
import type { Drill } from '../records.ts';

export interface DrillRuns {
  /** Returns the site's open drill if it has one. @throws EntitlementsRefused */
  open(scope: Scope, draft: Omit<Drill, 'tenant' | 'rev' | 'no'>): Promise<Drill>;
  /** A drill that passed or failed draws its unit; any other returns it. */
  end(scope: Scope, no: string, edit: (old: Drill) => Edit<Drill> | undefined): Promise<Drill | undefined>;
}

const work = ticketWork('request', 'drill');

export const drillRuns = (
  { rows, now }: StoreContext,
  drills: RecordRepository<Drill>,
  meter: Meter,
): DrillRuns => ({
  open: (scope, draft) =>
    drills.create(scope, draft, 'requested', async (session, drill) => {
      await lockSite(rows, session, drill);
      if (!isScheduled(scope)) await meter.reserve(session, scope, drill, work, [drill.customer]);
      await scheduleJob(rows, session, 'drill', { tenant: drill.tenant, id: drill.no }, now());
    }),
  end: (scope, no, edit) =>
    drills.update(scope, no, edit, (session, drill) => {
      const customers = [drill.customer];
      const served = drill.state === 'passed' || drill.state === 'failed' ? customers : [];
      return meter.settle(session, { ...drill, deliveredAt: drill.endedAt }, work, { customers, served });
    }),
});
