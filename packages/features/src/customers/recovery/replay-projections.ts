/**
 * Recovers what the store lost in a restore by writing a workflow's past projections again, as its history holds them.
 * Nobody is notified a second time.
 */

import type { MigrationEvent, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { UpgradeEvent, UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { ApprovalEvent, ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { RecordIdentity } from '@perennial/domain/platform/flow/identity/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { requireSameRecord } from '@perennial/store/platform/flow/conflicts';
import type { Temporal } from '@perennial/temporal/connect';
import { type History, readHistory } from '@perennial/temporal/history';
import type { Store } from '../../store.ts';

export type RecoveryStore = Pick<Store, 'tickets' | 'approvals' | 'migrations' | 'upgrades'>;
export type Versioned = RecordIdentity & { tenant: string; no: string; seq: number; rev: number };
type Origin = { workflowId: string; runId: string };

/** How one kind of workflow projects its record. */
export type Projector<R extends Versioned, P extends { record: R }> = {
  activity: string;
  stored(store: RecoveryStore, scope: Scope, no: string): Promise<R | undefined>;
  /** Writes the opening, which intake stored and the workflow has only as its input. */
  open(store: RecoveryStore, record: R, origin: Origin): Promise<unknown>;
  write(store: RecoveryStore, projection: P & Origin, notifies: boolean): Promise<unknown>;
};

const requestId = 'recovered-from-workflow';

const firstEvent = <K extends string>(
  kind: K,
  { openedAt, author }: { openedAt: number; author: { id: string } },
) => ({
  seq: 1,
  kind,
  at: openedAt,
  data: {},
  requestId,
  actor: { id: author.id, kind: 'person' as const },
});

export type TicketProjection = { record: TicketRecord; events: TicketEvent[]; archive: boolean };

export const ticketProjector: Projector<TicketRecord, TicketProjection> = {
  activity: 'projectTicket',
  stored: async ({ tickets }, scope, no) => (await tickets.get(scope, no))?.record,
  open: ({ tickets }, record, { workflowId }) => tickets.recoverOpening(record, workflowId),
  write: ({ tickets }, projection, notifies) =>
    tickets.flush({ ...projection, ...(!notifies && { untold: true }) }),
};

export const approvalProjector: Projector<
  ApprovalRecord,
  { record: ApprovalRecord; events: ApprovalEvent[] }
> = {
  activity: 'projectApproval',
  stored: ({ approvals }, scope, no) => approvals.get(scope, no),
  // An approval opened by another workflow starts at 0 and projects its own first event.
  open: async ({ approvals }, record, origin) =>
    record.seq > 0 &&
    approvals.flush({ ...origin, record, events: [firstEvent('requested', record)], deliveries: [] }),
  write: ({ approvals }, projection) => approvals.flush({ ...projection, deliveries: [] }),
};

export const migrationProjector: Projector<
  MigrationRecord,
  { record: MigrationRecord; events: MigrationEvent[] }
> = {
  activity: 'projectMigration',
  stored: ({ migrations }, scope, no) => migrations.get(scope, no),
  open: ({ migrations }, record, origin) =>
    migrations.flush({ ...origin, record, events: [firstEvent('opened', record)], deliveries: [] }),
  write: ({ migrations }, projection) => migrations.flush({ ...projection, deliveries: [] }),
};

export const upgradeProjector: Projector<UpgradeRecord, { record: UpgradeRecord; events: UpgradeEvent[] }> = {
  activity: 'projectUpgrade',
  stored: ({ upgrades }, scope, no) => upgrades.get(scope, no),
  open: ({ upgrades }, record, origin) =>
    upgrades.flush({ ...origin, record, events: [firstEvent('opened', record)], deliveries: [] }),
  write: ({ upgrades }, projection) => upgrades.flush({ ...projection, deliveries: [] }),
};

export const historyOf = <R extends Versioned, P extends { record: R }>(
  client: Temporal['client'],
  { activity }: Projector<R, P>,
  workflowId: string,
): Promise<History<{ record: R }, P>> => readHistory(client, { workflowId, activity });

/**
 * The projections that the store held at some time. The others are still to be written, with their notifications.
 * `callersDone`: no command is waiting for its caller or its recovery.
 */
export const pastProjections = <P extends { record: Versioned; events?: { seq: number }[] }>(
  projections: History<unknown, P>['projections'],
  callersDone: boolean,
) => {
  const storedSeq = projections.reduce((highest, { projection: { record, events }, done, isWithCaller }) => {
    // A projection begins after the last event that the workflow knows to be stored.
    const firstSeq = events?.[0]?.seq ?? 0;
    return Math.max(highest, done || (isWithCaller && callersDone) ? record.seq : firstSeq - 1);
  }, 0);
  return projections.filter(({ projection }) => projection.record.seq <= storedSeq);
};

/** The projections that are newer than the stored record. */
export const lostProjections = <P extends { record: Versioned }>(
  projections: History<unknown, P>['projections'],
  stored: Versioned | undefined,
) =>
  projections.filter(
    ({ projection: { record } }) =>
      !stored || record.seq > stored.seq || (record.seq === stored.seq && record.rev > stored.rev),
  );

/**
 * Idempotent. `hasEnded`: the workflow will not write its pending projections, so a ticket's get their notifications here.
 * @throws ForeignRecord if the store has another record under the number.
 */
export const replayProjections = async <R extends Versioned, P extends { record: R }>(
  store: RecoveryStore,
  projector: Projector<R, P>,
  workflowId: string,
  { input: { record }, projections }: History<{ record: R }, P>,
  hasEnded = false,
): Promise<void> => {
  const stored = await projector.stored(
    store,
    { tenant: record.tenant, actor: systemActor, requestId },
    record.no,
  );
  requireSameRecord(workflowId, stored, record);
  if (!stored) await projector.open(store, record, { workflowId, runId: projections[0]?.runId ?? '' });
  const past = new Set(pastProjections(projections, false).map(({ projection }) => projection));
  for (const { projection, runId } of lostProjections(projections, stored))
    await projector.write(store, { ...projection, workflowId, runId }, hasEnded && !past.has(projection));
};
