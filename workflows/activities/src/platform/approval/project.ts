import { approvalText } from '@perennial/compose/approval';
import type { ApprovalActivities } from '@perennial/definitions/platform/approval/activities';
import type {
  ApprovalEvent,
  ApprovalEventKind,
  ApprovalRecord,
} from '@perennial/domain/platform/approval/rules';
import { isPersonalChannel } from '@perennial/domain/platform/notice/channel';
import type { EventKind } from '@perennial/domain/platform/notice/rules';
import {
  type MailNoteSource,
  statementMailNote,
} from '@perennial/features/billing/statement/queries/mail-note';
import type { ApprovalRepository } from '@perennial/store/platform/approval/repository';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { addresseesOf, type Registers } from './recipients.ts';

export type ProjectDeps = Registers &
  MailNoteSource & {
    approvals: Pick<ApprovalRepository, 'flush'>;
    origin: () => { workflowId: string; runId: string };
    now: () => number;
    consoleUrl: string;
  };

/** As the list of deliveries names them. */
const told: Partial<Record<ApprovalEventKind, EventKind>> = {
  'requested': 'approval-requested',
  'reminded': 'approval-requested',
  'record-changed': 'approval-requested',
  'delegated': 'approval-requested',
  'approved': 'approved',
  'rejected': 'rejected',
  'expired': 'cancelled',
  'revoked': 'rejected',
  'escalated': 'escalated',
  'glass-broken': 'escalated',
  'review-due': 'approval-requested',
  'review-overdue': 'escalated',
};

const lettersOf = async (
  deps: ProjectDeps,
  record: ApprovalRecord,
  event: ApprovalEvent,
): Promise<Delivery[]> => {
  const kind = told[event.kind];
  if (kind === undefined) return [];
  const { tenant, customer, no, workflow } = record;
  const url = `${deps.consoleUrl}/approvals/${encodeURIComponent(no)}`;
  const to = await addresseesOf(deps, event, record);
  const noteIn = await statementMailNote(deps, record);
  return notify({
    id: `${workflow.id}/${event.seq}`,
    tenant,
    customer,
    about: no,
    seq: event.seq,
    event: kind,
    audience: 'escalation',
    now: deps.now(),
    to,
    // A seat that nobody holds has its own warning.
    needsAnswer: kind === 'approval-requested' && to.length > 0,
    text: ({ locale, isSigner, ownerName }, channel) => ({
      ...approvalText(event, record, {
        locale,
        url,
        isSigner,
        ownerName,
        note: noteIn?.(locale),
        isGroup: !isPersonalChannel(channel),
      }),
      card: { url },
    }),
  });
};

/** A feature stores an approval together with its first event, so the workflow's first projection announces that event. */
const storedRequest = (
  { seq, openedAt: at, author }: ApprovalRecord,
  events: ApprovalEvent[],
): ApprovalEvent[] =>
  seq - events.length === 1
    ? [{ seq: 1, kind: 'requested', at, actor: { id: author.id, kind: 'person' }, data: {} }]
    : [];

/** Writes an approval's read model, its events and letters. A store that is down is retried until it is back. */
export const projectApproval =
  (deps: ProjectDeps): ApprovalActivities['projectApproval'] =>
  async ({ record, events }) => {
    const announced = [...storedRequest(record, events), ...events];
    const deliveries = (await Promise.all(announced.map((event) => lettersOf(deps, record, event)))).flat();
    await deps.approvals.flush({ ...deps.origin(), record, events, deliveries });
  };
