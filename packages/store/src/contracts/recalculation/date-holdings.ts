/** Holdings of store format 6 and older have no times. This reads them from the work's record. */
import { periodRange } from '@perennial/domain/contracts/attainment/period';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { mongo } from 'mongoose';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { upgradedAt } from '../../delivery/upgrade/settle.ts';
import { startOf } from '../contract/effective.ts';
import type { HoldingRow } from '../entitlement/holding-row.ts';
import { stateOf, subjectOf, unitsOf } from '../entitlement/ledger.ts';

export type WorkTimes = {
  openedAt?: number | undefined;
  endedAt?: number | undefined;
  deliveredAt?: number | undefined;
};

/** The times of each kind of run, as expressions on its row. */
const runs = {
  migrations: {
    openedAt: '$record.openedAt',
    deliveredAt: '$record.finish.at',
    endedAt: '$record.updatedAt',
  },
  upgrades: { openedAt: '$record.openedAt', endedAt: '$record.updatedAt' },
  trainingSessions: {
    openedAt: '$training-session.openedAt',
    deliveredAt: '$training-session.startsAt',
    endedAt: '$training-session.closed.at',
  },
  drills: { openedAt: '$drill.openedAt', deliveredAt: '$drill.endedAt' },
  securityReviews: { openedAt: '$security-review.openedAt' },
  healthChecks: { openedAt: '$health-check.openedAt' },
  assessments: { openedAt: '$assessment.openedAt', endedAt: '$assessment.signature.at' },
  customizations: { openedAt: '$customization.estimate.at', endedAt: '$customization.acceptedAt' },
  dashboards: { openedAt: '$dashboard.publishedAt' },
  surveys: { openedAt: '$survey.openedAt' },
};

const timesIn = async (
  collection: Pick<mongo.Collection, 'aggregate'>,
  session: Session,
  ids: string[],
  times: object,
) =>
  collection
    .aggregate<WorkTimes & { _id: string }>([{ $match: { _id: { $in: ids } } }, { $project: times }], {
      session,
    })
    .toArray();

const runTimes = async (rows: Collections, session: Session, row: HoldingRow): Promise<WorkTimes> => {
  const { tenant, customer } = row;
  const subject = subjectOf(row);
  const regulation = /^regulation\/(.+)$/.exec(subject)?.[1];
  if (regulation)
    return (
      (
        await timesIn(rows.regulations, session, [`${tenant}/${regulation}`], {
          openedAt: '$regulation.openedAt',
        })
      )[0] ?? {}
    );
  // Estimates and document revisions are numbered after their record.
  const [no = '', part] = subject.split('.');
  const revision = {
    $filter: { input: '$document.revisions', cond: { $eq: ['$$this.number', Number(part)] } },
  };
  const kinds = {
    ...runs,
    documents: { openedAt: { $max: { $map: { input: revision, in: '$$this.effectiveAt' } } } },
  };
  for (const name of Object.keys(kinds) as (keyof typeof kinds)[]) {
    const [times] = await timesIn(rows[name], session, [`${tenant}/${no}`], kinds[name]);
    if (!times) continue;
    if (name !== 'upgrades' || !row.holding.settled) return times;
    return {
      ...times,
      deliveredAt: (await upgradedAt(rows, session, { tenant, no }, customer)).get(customer),
    };
  }
  return {};
};

/** By the id of the holding. */
export const timesOf = async (
  rows: Collections,
  session: Session,
  held: HoldingRow[],
): Promise<Map<string, WorkTimes>> => {
  const ids = held.map(({ tenant, ticket }) => tenantKey(tenant, ticket));
  const ofTicket = {
    openedAt: '$record.openedAt',
    endedAt: { $ifNull: ['$record.milestones.closedAt', '$record.milestones.cancelledAt'] },
  };
  const tickets = [
    ...(await timesIn(rows.tickets, session, ids, ofTicket)),
    ...(await timesIn(rows.archive, session, ids, ofTicket)),
  ];
  const times = new Map<string, WorkTimes>(tickets.map((one) => [one._id, one]));
  for (const row of held)
    if (row.ticket.includes('/')) times.set(row._id, await runTimes(rows, session, row));
  return times;
};

/** Work whose record is gone is dated at the start of the period that it was counted in. */
export const dated = (row: HoldingRow, contract: Contract, times: WorkTimes = {}): HoldingRow => {
  const openedAt =
    times.openedAt ?? Math.max(periodRange(row.period, contract.timeZone).from, startOf(contract));
  const deliveredAt = unitsOf(row) > 0 ? times.deliveredAt : undefined;
  const opened: HoldingRow = { ...row, at: deliveredAt ?? openedAt, since: openedAt, past: [] };
  const { holding } = row;
  if (!holding.settled) return opened;
  const since = deliveredAt ?? times.endedAt ?? openedAt;
  const reserved = {
    ...stateOf(opened),
    holding: { ...holding, reserved: holding.drawn, drawn: 0, settled: false },
  };
  return { ...opened, since, past: since > openedAt ? [reserved] : [] };
};
