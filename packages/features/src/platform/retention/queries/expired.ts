/** Lists the data that is older than its period. The preview counts these lists, and the purge deletes them. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { originalMailName } from '@perennial/domain/desk/inbound/rules';
import { memberOf } from '@perennial/domain/input/salvage';
import type { Collections } from '@perennial/store/core/collections';
import type { StoreContext } from '@perennial/store/core/context';
import { purgedCollections } from '@perennial/store/core/indexes';
import { collectionNamed } from '@perennial/store/platform/erasure/record-name';
import { minDays, type RetentionPeriods } from '../rules.ts';
import { citedHashes, protectedTickets } from './references.ts';

export const kindOf = {
  monitorResults: 'probeResults',
  monitorRollUps: 'probeResults',
  deliveries: 'deliveries',
  attachments: 'originalMails',
  alerts: 'alerts',
  calls: 'calls',
  chatTurns: 'chats',
  collectorOutputs: 'collectorOutputs',
  diagnoses: 'diagnoses',
  inbound: 'inboundMessages',
  invariantRows: 'invariantRows',
  replyDrafts: 'replyDrafts',
  searchMisses: 'searches',
} as const;

export type Expired = { collection: keyof typeof kindOf; id: string; isProtected: boolean };

type Search = { rows: Collections; tenant: string; now: number; tickets: ReadonlySet<string> };

const batchSize = 1_000;

/** Whether a caller named the file so recently that its record may not have been stored yet. */
export const isClaimed = ({ claimedAt = 0 }: { claimedAt?: number }, now: number): boolean =>
  claimedAt > now - dayMs;

/** The records whose period is fixed when they are written. */
async function* pastExpiry({ rows, tenant, now }: Search): AsyncGenerator<Expired> {
  const expired = { tenant, expiresAt: { $lt: new Date(now) } };
  for (const collection of purgedCollections.filter((name) => name !== 'monitorRollUps'))
    for await (const { _id } of collectionNamed(rows, collection).find(expired, {
      projection: { _id: 1 },
      batchSize,
    }))
      yield { collection, id: _id, isProtected: false };
}

/** Availability is calculated from the changes of state, which never expire. */
async function* rollUps({ rows, tenant, now }: Search, days: number): AsyncGenerator<Expired> {
  const options = { projection: { day: 1 }, batchSize };
  const neededFrom = Math.min(
    ...(await rows.assessments.distinct('assessment.from', { tenant, isOpen: true })).map(Number),
  );
  // A row's `expiresAt` is that of the minimum period.
  const expiresAt = { $lt: new Date(now - (days - minDays.probeResults) * dayMs) };
  for await (const { _id, day } of rows.monitorRollUps.find({ tenant, expiresAt }, options))
    yield { collection: 'monitorRollUps', id: _id, isProtected: day + dayMs > neededFrom };
}

/** Those about other records prove that notice was given, and a reminder's row keeps it from being sent again. */
async function* deliveries({ rows, tenant, now, tickets }: Search, days: number): AsyncGenerator<Expired> {
  const before = now - days * dayMs;
  const options = { projection: { ticket: 1, event: 1, state: 1, sentAt: 1 }, batchSize };
  for await (const row of rows.deliveries.find({ tenant, createdAt: { $lt: before } }, options)) {
    const { ticket, event, state, sentAt = 0 } = row;
    const isRoutine =
      /^T-\d+$/.test(ticket) && !tickets.has(ticket) && event !== 'reminder' && event !== 'change-notice';
    const isRemovable = state === 'sent' && sentAt < before && (isRoutine || event === 'digest');
    yield { collection: 'deliveries', id: row._id, isProtected: !isRemovable };
  }
}

async function* originalMails({ rows, tenant, now, tickets }: Search, days: number): AsyncGenerator<Expired> {
  const isProtected = new Map<string, boolean>();
  const expired = { tenant, 'meta.name': originalMailName, 'meta.createdAt': { $lt: now - days * dayMs } };
  for await (const row of rows.attachments.find(expired, { batchSize }))
    isProtected.set(row.meta.sha256, isClaimed(row, now) || tickets.has(row.ticket ?? ''));
  if (isProtected.size === 0) return;
  const protect = (hash: unknown): void => {
    if (typeof hash === 'string' && isProtected.has(hash)) isProtected.set(hash, true);
  };
  const links = { 'state': 1, 'message.ticket': 1, 'message.original': 1 };
  for await (const { state, message } of rows.inbound.find({ tenant }, { projection: links, batchSize }))
    if (state !== 'done' || tickets.has(message.ticket ?? '')) protect(message.original?.sha256);
  const replies = rows.events.find(
    { tenant, no: { $in: [...tickets] } },
    { projection: { 'event.data.original': 1 }, batchSize },
  );
  for await (const { event } of replies) protect(memberOf(memberOf(event.data, 'original'), 'sha256'));
  for await (const hash of citedHashes(rows, tenant)) protect(hash);
  for (const [hash, kept] of isProtected)
    yield { collection: 'attachments', id: `${tenant}/${hash}`, isProtected: kept };
}

export async function* expiredData(
  { rows, now }: StoreContext,
  tenant: string,
  periods: RetentionPeriods,
): AsyncGenerator<Expired> {
  const tickets =
    periods.deliveries || periods.originalMails ? await protectedTickets(rows, tenant) : new Set<string>();
  const search = { rows, tenant, now: now(), tickets };
  if (periods.deliveries) yield* deliveries(search, periods.deliveries);
  if (periods.originalMails) yield* originalMails(search, periods.originalMails);
  yield* pastExpiry(search);
  yield* rollUps(search, periods.probeResults ?? minDays.probeResults);
}
