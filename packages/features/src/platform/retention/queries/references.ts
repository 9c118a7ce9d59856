/** Finds the tickets and files that retention must keep. Rows are searched as text, so a new field is covered too. */
import { recordLayouts } from '@perennial/domain/generated/features';
import type { Collections } from '@perennial/store/core/collections';
import type { Rows } from '@perennial/store/core/rows';
import type { mongo } from 'mongoose';

type Name = keyof Rows;

/** Records that are signed or may be. A survey is sent for every ticket, and is evidence of none. */
const evidence: Name[] = [
  'approvals',
  'changeRecords',
  'changeNotices',
  'concessions',
  'credits',
  'breaches',
  'migrationIssues',
  'oversightReviews',
  ...(Object.keys(recordLayouts) as Name[]).filter((name) => name !== 'surveys'),
];

/** Copies, indexes and measurements, which are large and never the only reference to a file. */
const derived: Name[] = [
  'attachments',
  'chunks',
  'audit',
  'tiles',
  'archiveIndex',
  'deliveries',
  'erasureItems',
  'searchSegments',
  'monitorResults',
  'monitorRollUps',
  'monitorStates',
];

type Projections = Partial<Record<Name, mongo.Document>>;

/** A message's link to its own original does not keep it past its period. */
const withoutOriginals: Projections = {
  events: { 'event.data.original': 0 },
  inbound: { 'message.attachments': 1 },
};

async function* matchesIn(
  rows: Collections,
  tenant: string,
  names: Name[],
  pattern: RegExp,
  projections: Projections = withoutOriginals,
): AsyncGenerator<string> {
  for (const name of names) {
    const collection = rows[name] as unknown as mongo.Collection;
    const options = { raw: true, batchSize: 500, projection: projections[name] };
    for await (const bson of collection.find<Uint8Array>({ tenant }, options)) {
      const text = Buffer.from(bson.buffer, bson.byteOffset, bson.length).toString('latin1');
      yield* text.match(pattern) ?? [];
    }
  }
}

/** The numbers of open tickets, and of those that another record names. */
export const protectedTickets = async (rows: Collections, tenant: string): Promise<Set<string>> => {
  const tickets = new Set<string>(await rows.tickets.distinct('record.no', { tenant }));
  for await (const no of matchesIn(rows, tenant, evidence, /(?<![A-Z])T-\d+/g)) tickets.add(no);
  return tickets;
};

/** Yields the hashes that a ticket or any other record contains. */
export const citedHashes = (
  rows: Collections,
  tenant: string,
  { withOriginals = false } = {},
): AsyncGenerator<string> => {
  const names = (Object.keys(rows) as Name[]).filter((name) => !derived.includes(name));
  return matchesIn(rows, tenant, names, /[0-9a-f]{64}(?![0-9a-f])/g, withOriginals ? {} : withoutOriginals);
};
