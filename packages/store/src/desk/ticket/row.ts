import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { tenantKey } from '../../core/tenant-key.ts';
import { promisesOf } from '../../platform/archive-index/promises.ts';

export const rowOf = (record: TicketRecord, position: number): TicketRow => ({
  _id: tenantKey(record.tenant, record.no),
  tenant: record.tenant,
  customer: record.customer,
  site: record.site,
  module: record.module,
  state: record.state,
  level: record.level,
  ...(record.assignee === undefined ? {} : { assignee: record.assignee }),
  ...(record.fingerprint === undefined ? {} : { fingerprint: record.fingerprint }),
  ...(record.tags === undefined ? {} : { tags: record.tags }),
  ...(record.majorIncident === undefined ? {} : { majorIncident: record.majorIncident }),
  number: record.number,
  sla: [...new Set(record.clocks.map((c) => c.state))],
  promises: promisesOf(record),
  openedAt: record.openedAt,
  rev: record.rev,
  position,
  record,
});

export type TicketRow = {
  _id: string;
  tenant: string;
  customer: string;
  site: string;
  module: string;
  state: string;
  level: string;
  assignee?: string;
  fingerprint?: string;
  tags?: string[];
  majorIncident?: string;
  number: number;
  /** States of its clocks. */
  sla: string[];
  /** See `archive-index/promises.ts`. */
  promises: string;
  openedAt: number;
  rev: number;
  /** The change position; see `position.ts`. */
  position: number;
  record: TicketRecord;
};

/** `reportedPlace` of the module, for a projection. */
export const reportedModule = {
  $cond: [{ $eq: ['$record.sources.module', 'unknown'] }, unknownPlace, '$module'],
};
