import { migrationText } from '@perennial/compose/migration';
import type { MigrationRecordActivities } from '@perennial/definitions/delivery/migration/activities';
import type { MigrationEvent, MigrationEventKind } from '@perennial/domain/delivery/migration/run/rules';
import { joined, sinceOf } from '@perennial/domain/platform/flow/parts/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
import type { MigrationRepository } from '@perennial/store/delivery/migration/repository';
import { runNotifications } from '../../platform/flow/notifications.ts';
import type { RiskDeps } from './check-risk.ts';
import { customerMail } from './customer-mail.ts';
import type { GateDeps } from './draft-gate-approval.ts';

/** Events that trigger a notification. */
const notifiedKinds: ReadonlySet<MigrationEventKind> = new Set([
  'blocked',
  'table-parked',
  'phase-warning',
  'phase-late',
  'phase-escalated',
  'slot-growing',
  'slot-lost',
  'frozen',
  'cut-over',
  'back-out',
  'reconciled',
  'closed',
  'rolled-back',
  'aborted',
]);

/** Writes a run's read model, events and notifications. Retried until the store is available. */
export const projectMigration =
  (deps: RecordDeps): MigrationRecordActivities['projectMigration'] =>
  async (projection, ...parts) => {
    const since = sinceOf(parts);
    const { tenant: of, no: run } = projection.record;
    const stored =
      since === undefined
        ? undefined
        : await deps.migrations.get({ tenant: of, actor: systemActor, requestId: run }, run);
    if (stored?.rev !== since) return 'unknown';
    const { record, events } = joined(projection, parts, stored && { record: stored, events: [] });
    const { tenant, customer, no, author, workflow } = record;
    const toUsers = await customerMail(deps, record, events);
    // The findings that arrive together are one mail.
    const [firstBlocked, ...moreBlocked] = events.filter(({ kind }) => kind === 'blocked');
    // A run that ends for a reload goes on in its successor.
    const isNews = ({ kind }: MigrationEvent): boolean =>
      notifiedKinds.has(kind) && !(kind === 'aborted' && record.abort?.keepsRows);
    const toTeam = await runNotifications(
      deps,
      { tenant, customer, no, author: author.id, workflowId: workflow.id },
      events.filter((event) => isNews(event) && !moreBlocked.includes(event)),
      (event, locale) =>
        migrationText(event, record, locale, {
          more: event === firstBlocked ? moreBlocked : [],
          consoleUrl: deps.consoleUrl,
        }),
    );
    // The customer's project managers are in both groups.
    const deliveries = [
      ...toUsers,
      ...toTeam.filter(
        ({ seq, recipient }) => !toUsers.some((one) => one.seq === seq && one.recipient === recipient),
      ),
    ];
    await deps.migrations.flush({ ...deps.origin(), record, events, deliveries });
    return 'written';
  };

export type RecordDeps = {
  migrations: Pick<MigrationRepository, 'flush' | 'get'>;
  registers: Pick<RegisterRepository, 'get' | 'list' | 'people'>;
  origin: () => { workflowId: string; runId: string };
  now: () => number;
  consoleUrl?: string;
} & RiskDeps &
  GateDeps;
