import type { QuarterlyReportInput } from '@perennial/definitions/contracts/quarterly-report/contract';
import type { TicketInput } from '@perennial/definitions/desk/ticket/contract';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { nearestDueAt } from '@perennial/domain/desk/ticket/scheduling/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { StartRow } from '@perennial/store/platform/start/port';
import type { DisplayOf } from '@perennial/store/vendor-display';
import type { Temporal } from '@perennial/temporal/connect';
import { isGone } from '@perennial/temporal/failures';
import { startApproval } from '@perennial/temporal/start-approval';
import { type MigrationStart, startMigration } from '@perennial/temporal/start-migration';
import { startTicket, type TicketStart } from '@perennial/temporal/start-ticket';
import { startUpgrade } from '@perennial/temporal/start-upgrade';
import { taskQueues } from '@perennial/temporal/task-queues';

const isInput = (value: unknown): value is TicketInput =>
  typeof value === 'object' && value !== null && 'record' in value && 'terms' in value;

const isKind = (value: unknown, kind: string): boolean =>
  typeof value === 'object' && value !== null && 'kind' in value && value.kind === kind && 'record' in value;

const isApproval = (value: unknown): value is { record: ApprovalRecord } => isKind(value, 'approval');
const isMigration = (value: unknown): value is { record: MigrationRecord } => isKind(value, 'migration');
const isUpgrade = (value: unknown): value is { record: UpgradeRecord } => isKind(value, 'upgrade');
const isReport = (value: unknown): value is { record: QuarterlyReportInput } =>
  isKind(value, 'quarterly-report');

type Signal = { workflowId: string; signal: string; args: unknown[] };
const isSignal = (value: unknown): value is Signal =>
  typeof value === 'object' &&
  value !== null &&
  'kind' in value &&
  value.kind === 'signal' &&
  'workflowId' in value &&
  'signal' in value &&
  'args' in value;

/** To a workflow that has ended there is nothing to say. */
const sendSignal = async (
  client: Temporal['client'],
  { workflowId, signal, args }: Signal,
): Promise<void> => {
  try {
    await client.workflow.getHandle(workflowId).signal(signal, ...args);
  } catch (e) {
    if (!isGone(e)) throw e;
  }
};

/** An attempt has ended before its row's lease does. */
const withinMs = 4_000;

type Options = Pick<MigrationStart, 'heartbeatMs'> & { displayOf?: DisplayOf };

/** @throws when the row holds no workflow input; the relay parks such a row after its tries. */
export const startRow =
  (client: Temporal['client'], consoleUrl: string, { displayOf, ...migrations }: Options = {}) =>
  async ({ workflowId, input }: StartRow): Promise<void> => {
    if (isApproval(input)) {
      const { record } = input;
      const display = await displayOf?.(record.tenant);
      const link = `${consoleUrl}/v1/approvals/${record.no}`;
      await client.withDeadline(Date.now() + withinMs, () =>
        startApproval(client, { record, link, display }),
      );
      return;
    }
    if (isMigration(input)) {
      const { record } = input;
      const display = await displayOf?.(record.tenant);
      const link = `${consoleUrl}/v1/migrations/${record.no}`;
      const page = `${consoleUrl}/migrations/${record.no}`;
      await client.withDeadline(Date.now() + withinMs, () =>
        startMigration(client, { record, link, page, display, ...migrations }),
      );
      return;
    }
    if (isUpgrade(input)) {
      const { record } = input;
      const display = await displayOf?.(record.tenant);
      const link = `${consoleUrl}/v1/upgrades/${record.no}`;
      const page = `${consoleUrl}/upgrades/${record.no}`;
      await client.withDeadline(Date.now() + withinMs, () =>
        startUpgrade(client, { record, link, page, display }),
      );
      return;
    }
    if (isReport(input)) {
      // This workflow checks that the report is still due, so a repeated start asks nobody twice.
      await client.withDeadline(Date.now() + withinMs, () =>
        client.workflow.start('due-quarterly-reports', {
          workflowId,
          taskQueue: taskQueues.flow,
          args: [input.record],
          workflowIdConflictPolicy: 'USE_EXISTING',
        }),
      );
      return;
    }
    if (isSignal(input)) {
      await client.withDeadline(Date.now() + withinMs, () => sendSignal(client, input));
      return;
    }
    if (!isInput(input)) throw new Error(`outbox row ${workflowId} holds nothing to start`);
    const { no, tenant, customer, site, module, level, title, state, nextDeadline } = input.record;
    const ticket: TicketStart = {
      workflowId,
      input,
      no,
      tenant,
      customer,
      site,
      module,
      level,
      title,
      state,
      nextDeadline,
      dueAt: nearestDueAt(input.record.clocks),
      display: await displayOf?.(tenant),
      link: `${consoleUrl}/v1/tickets/${no}`,
    };
    await client.withDeadline(Date.now() + withinMs, () => startTicket(client, ticket));
  };
