/** The queries of problems that the record kit and the ticket repository do not offer. Each is over one vendor. */
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { tenantKey } from '@perennial/store/core/tenant-key';
import { notRefiled } from '@perennial/store/desk/ticket/readers';
import { type IncidentSource, incidentOf } from '../rules/steps.ts';
import type { Incident, Problem } from '../rules.ts';

const fields = [
  'no',
  'customer',
  'contract',
  'site',
  'module',
  'sources',
  'type',
  'class',
  'milestones.answeredAt',
  'fingerprint',
  'majorIncident',
  'level',
  'title',
  'openedAt',
];
const projection = Object.fromEntries(fields.map((field) => [`record.${field}`, 1]));

export const problemReads = ({ rows }: StoreContext) => {
  const incidents = async (filter: object): Promise<Incident[]> => {
    const byNo = new Map<string, Incident>();
    // In this order, so that a ticket that is archived in between is found twice and not missed.
    for (const collection of [rows.tickets, rows.archive])
      for await (const { record } of collection.find(filter).project<{ record: IncidentSource }>(projection))
        byNo.set(record.no, incidentOf(record));
    return [...byNo.values()].sort((a, b) => a.openedAt - b.openedAt);
  };
  return {
    /** Oldest first. Leaves out cancelled and imported tickets, and those that a run opened for itself. */
    incidentsIn: (tenant: string, { from, to }: Span): Promise<Incident[]> =>
      incidents({
        tenant,
        'openedAt': { $gte: from, $lt: to },
        'state': { $ne: 'cancelled' },
        'record.type': { $in: ['incident', 'alert'] },
        'record.run': { $exists: false },
        'record.imported': { $exists: false },
      }),

    /** As their tickets are now: triage may have changed a module or class since they were linked. */
    incidentsOf: ({ tenant, incidents: linked }: Problem): Promise<Incident[]> =>
      incidents({ _id: { $in: linked.map(({ no }) => tenantKey(tenant, no)) } }),

    /** Its tickets that were cancelled, or taken for an outage and lowered, before anybody worked on them. */
    falseAlarmsOf: ({ tenant, incidents: linked }: Problem): Promise<Incident[]> =>
      incidents({
        '_id': { $in: linked.map(({ no }) => tenantKey(tenant, no)) },
        'record.milestones.respondedAt': { $exists: false },
        'record.milestones.workaroundAt': { $exists: false },
        '$or': [
          { state: 'cancelled' },
          { 'record.level': { $ne: 'P1' }, 'record.guesses.outage': /^corrected/ },
        ],
      }),

    /** Whether the site opened any ticket in the period. */
    async hasTickets(tenant: string, site: string, { from, to }: Span): Promise<boolean> {
      const filter = {
        tenant,
        site,
        ...notRefiled,
        'record.sources.site': { $ne: 'unknown' },
        'openedAt': { $gte: from, $lt: to },
        'record.run': { $exists: false },
      };
      const only = { projection: { _id: 1 } };
      return (
        ((await rows.tickets.findOne(filter, only)) ?? (await rows.archive.findOne(filter, only))) !== null
      );
    },

    /** The problems whose copies of tickets may be outdated: the open ones, and those with a refiled ticket. */
    async correctable(tenant: string, refiled: ReadonlySet<string>): Promise<Problem[]> {
      const filter = { tenant, $or: [{ isOpen: true }, { 'problem.incidents.no': { $in: [...refiled] } }] };
      return (await rows.problems.find(filter).toArray()).map((row) => row.problem as Problem);
    },

    /** The open problems, and those with an incident that was opened since then. */
    async relevant(tenant: string, since: number): Promise<Problem[]> {
      const filter = { tenant, $or: [{ isOpen: true }, { 'problem.incidents.openedAt': { $gte: since } }] };
      return (await rows.problems.find(filter).toArray()).map((row) => row.problem as Problem);
    },
  };
};

export type ProblemReads = ReturnType<typeof problemReads>;
