/** The tickets that show when a contract's records begin, and those that were imported from before. */
import type { Period } from '@perennial/domain/contracts/attainment/in-period';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { ImportedIncident } from '@perennial/domain/contracts/opening/rules';
import type { WorkTicket } from '@perennial/domain/contracts/work-done/rules';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { ticketNo } from '../../desk/ticket/number.ts';
import { reportedModule } from '../../desk/ticket/row.ts';
import { equal, placesOf, type Test } from '../../platform/archive-index/find.ts';
import { type ArchiveIndexRow, pageSize, withoutReported } from '../../platform/archive-index/row.ts';
import { endOf, startOf } from '../contract/effective.ts';

export type OfContract = { rows: Collections; tenant: string; contract: Contract };

/** The archive has no index by customer, but its column index says which tickets to read. */
const archived = async (
  { rows, tenant, contract }: OfContract,
  opened: Period,
  tests: Test[] = [],
  endedSince?: number,
) => {
  const $in: string[] = [];
  for await (const page of rows.archiveIndex.find({ tenant }).project<ArchiveIndexRow>(withoutReported))
    for (const place of placesOf(
      page,
      [...equal('customer', contract.customer), ...tests],
      opened,
      endedSince,
    ))
      $in.push(tenantKey(tenant, ticketNo(page.page * pageSize + place)));
  return { _id: { $in } };
};

/** The character after `/` is `0`. */
const hasImports = async ({ rows, tenant }: OfContract): Promise<boolean> =>
  (await rows.importedTickets.findOne({ _id: { $gt: `${tenant}/`, $lt: `${tenant}0` } })) !== null;

/** History belongs to no contract, only to a site. */
const historyOf = ({ sites }: Contract) => ({
  ...(sites && { site: { $in: sites } }),
  'record.contract.id': '',
  'record.imported': { $exists: true },
});

/** Infinity if no ticket was opened under the contract in the period. */
export const firstTicketAt = async (of: OfContract, period: Period): Promise<number> => {
  const { rows, tenant, contract } = of;
  const own = { 'record.contract.id': contract.id, 'record.uncovered': { $exists: false } };
  const first = { sort: { openedAt: 1 }, projection: { openedAt: 1 } } as const;
  const open = await rows.tickets.findOne(
    { tenant, ...own, openedAt: { $gte: period.from, $lt: period.to } },
    first,
  );
  // Read last, so that a ticket that is archived between the two reads is found.
  const closed = await rows.archive.findOne({ ...(await archived(of, period)), ...own }, first);
  return Math.min(open?.openedAt ?? Infinity, closed?.openedAt ?? Infinity);
};

export const lastHistoryAt = async (of: OfContract, period: Period): Promise<number | undefined> => {
  if (!(await hasImports(of))) return undefined;
  const last = await of.rows.archive.findOne(
    { ...(await archived(of, period, equal('promises', '[]'))), ...historyOf(of.contract) },
    { sort: { openedAt: -1 }, projection: { openedAt: 1 } },
  );
  return last?.openedAt;
};

/** Those that were reported in the period, the most severe first. */
export const importedIncidents = async (
  of: OfContract,
  { from, to }: Period,
): Promise<ImportedIncident[]> => {
  if (!(await hasImports(of))) return [];
  const { rows, tenant, contract } = of;
  const filter = {
    'customer': contract.customer,
    'state': { $ne: 'cancelled' },
    'record.type': { $in: ['incident', 'alert'] },
    'record.imported.openedAt': { $gte: from, $lt: to },
    '$or': [historyOf(contract), { 'record.contract.id': contract.id }],
  };
  const fields = {
    _id: 0,
    no: '$record.no',
    level: 1,
    module: reportedModule,
    openedAt: '$record.imported.openedAt',
    closedAt: '$record.milestones.closedAt',
  };
  const open = await rows.tickets
    .find({ tenant, ...filter })
    .project<ImportedIncident>(fields)
    .toArray();
  // A ticket that was imported open is indexed under the time of its import.
  const ids = await archived(of, { from, to: Infinity });
  const closed = await rows.archive
    .find({ ...ids, ...filter })
    .project<ImportedIncident>(fields)
    .toArray();
  return [...new Map([...open, ...closed].map((one) => [one.no, one])).values()].sort(
    (a, b) => a.level.localeCompare(b.level) || a.openedAt - b.openedAt || a.no.localeCompare(b.no),
  );
};

/**
 * The imported tickets, and those that were opened without a contract, on the days of the period that are in the term.
 * They count as work although their SLA was not measured.
 */
export const unmeasuredTickets = async (of: OfContract, period: Period): Promise<WorkTicket[]> => {
  const { rows, tenant, contract } = of;
  const days = { $gte: Math.max(period.from, startOf(contract)), $lt: Math.min(period.to, endOf(contract)) };
  const filter = {
    customer: contract.customer,
    state: { $ne: 'cancelled' },
    ...(contract.sites && { site: { $in: contract.sites } }),
    $or: [
      { 'record.imported': { $exists: true } },
      { 'record.uncovered': true, openedAt: { $gte: startOf(contract) } },
    ],
  };
  const fields = {
    _id: 0,
    no: '$record.no',
    type: '$record.type',
    level: 1,
    module: reportedModule,
    class: '$record.class',
    openedAt: { $ifNull: ['$record.imported.openedAt', '$openedAt'] },
    resolvedAt: { $ifNull: ['$record.milestones.resolvedAt', '$record.milestones.closedAt'] },
    formerNo: '$record.imported.id',
    isImported: { $gt: ['$record.imported', null] },
    isHistory: { $eq: ['$record.contract.id', ''] },
  };
  const read = (collection: Collections['tickets'], which: object): Promise<WorkTicket[]> =>
    collection
      .aggregate<WorkTicket>([
        { $match: { ...which, ...filter } },
        { $project: fields },
        { $match: { $or: [{ openedAt: days }, { resolvedAt: days }] } },
      ])
      .toArray();
  const open = await read(rows.tickets, { tenant });
  // Only a ticket that was imported open has SLA targets.
  const tests = (await hasImports(of)) ? [] : equal('promises', '[]');
  const closed = await read(
    rows.archive,
    await archived(of, { from: -Infinity, to: Infinity }, tests, period.from),
  );
  return [...new Map([...open, ...closed].map((one) => [one.no, one])).values()];
};
