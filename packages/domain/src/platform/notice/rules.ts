/**
 * Who is told of which event over which channel. One table; a contract may replace single rows.
 */
export const audiences = [
  'mentioned',
  'requester',
  'customerContact',
  'assignee',
  'group',
  'lead',
  'escalation',
  'watchers',
  'cc',
  'webhook',
] as const;
export type Audience = (typeof audiences)[number];

export const customerAudiences: ReadonlySet<string> = new Set<Audience>([
  'requester',
  'customerContact',
  'cc',
]);

/** `wecom` is the staff's app, and `wecom-kf` WeChat customer service. */
export const noticeChannels = [
  'email',
  'webhook',
  'wecom',
  'wecom-kf',
  'wecom-robot',
  'dingtalk-robot',
  'feishu-robot',
  'sms',
  'voice',
] as const;
export type NoticeChannel = (typeof noticeChannels)[number];

export const preferredChannels = ['email', 'wecom', 'sms'] as const satisfies NoticeChannel[];
export type PreferredChannel = (typeof preferredChannels)[number];

/** What a contract may name. Voice is kept for paging, which needs the few calls that a number may get. */
export const contractChannels = [...preferredChannels, 'webhook'] as const;

export const eventKinds = [
  'opened',
  'acknowledged',
  'triaged',
  'assigned',
  'responded',
  'started',
  'workaround-applied',
  'update-posted',
  'note-added',
  'message-received',
  'message-read',
  'held',
  'resumed',
  'releveled',
  'fix-proposed',
  'approval-requested',
  'approved',
  'rejected',
  'checks-recorded',
  'check-failed',
  'rollback-requested',
  'rolled-back',
  'rollback-failed',
  'resolved',
  'record-missing',
  'accepted',
  'closed',
  'reopened',
  'cancelled',
  'alert-ended',
  'clock-warning',
  'clock-breached',
  'breach-withdrawn',
  'escalated',
  'escalation-skipped',
  'clock-attached',
  'clock-stopped',
  'terms-changed',
  'work-logged',
  'update-due',
  'archived',
  'tagged',
  'watchers-changed',
  'cc-changed',
  'linked',
  'unlinked',
  'major-incident-changed',
  'merged',
  'delivery-failed',
  'delivery-settled',
  'retyped',
  'fields-changed',
  'corrected',
] as const;
export type EventKind = (typeof eventKinds)[number];

export type NoticeTable = Record<EventKind, Partial<Record<Audience, NoticeChannel>>>;

const customer = { requester: 'email', customerContact: 'email', webhook: 'webhook' } as const;
const staff = { assignee: 'email', lead: 'email', webhook: 'webhook' } as const;
const hook = { webhook: 'webhook' } as const;

export const noticeTable: NoticeTable = {
  'opened': { ...customer, group: 'email' },
  'acknowledged': customer,
  'triaged': hook,
  'assigned': { assignee: 'email', lead: 'email', webhook: 'webhook' },
  'responded': customer,
  'started': hook,
  'workaround-applied': customer,
  'update-posted': customer,
  'note-added': hook,
  'message-received': { assignee: 'email', webhook: 'webhook' },
  'message-read': hook,
  'held': customer,
  'resumed': hook,
  'releveled': { ...customer, ...staff },
  'fix-proposed': customer,
  'approval-requested': { lead: 'email', webhook: 'webhook' },
  'approved': { assignee: 'email', webhook: 'webhook' },
  'rejected': { assignee: 'email', webhook: 'webhook' },
  'checks-recorded': hook,
  'check-failed': staff,
  'rollback-requested': staff,
  'rolled-back': staff,
  'rollback-failed': staff,
  'resolved': customer,
  'record-missing': staff,
  'accepted': hook,
  'closed': customer,
  'reopened': staff,
  'cancelled': customer,
  'alert-ended': { assignee: 'email', webhook: 'webhook' },
  'clock-warning': staff,
  'clock-breached': { ...customer, ...staff },
  'breach-withdrawn': staff,
  'escalated': { escalation: 'email', webhook: 'webhook' },
  'escalation-skipped': staff,
  'clock-attached': staff,
  'clock-stopped': hook,
  'terms-changed': staff,
  'work-logged': hook,
  'update-due': { assignee: 'email', webhook: 'webhook' },
  'archived': hook,
  'tagged': hook,
  'watchers-changed': hook,
  'cc-changed': hook,
  // No webhook: it may belong to one customer, and these events name another's ticket.
  'linked': {},
  'unlinked': {},
  'major-incident-changed': {},
  'merged': { assignee: 'email', webhook: 'webhook' },
  'delivery-failed': { assignee: 'email' },
  'delivery-settled': {},
  'retyped': { ...customer, ...staff },
  'fields-changed': hook,
  'corrected': { ...customer, assignee: 'email', group: 'email' },
};

/**
 * WeChat customer service allows five messages after each message of the customer. They are spent on the events that
 * answer the customer or need them to act; the others go by email.
 */
export const chatWorthy: ReadonlySet<EventKind> = new Set<EventKind>([
  'opened',
  'responded',
  'workaround-applied',
  'update-posted',
  'held',
  'resolved',
  'cancelled',
]);

const watched: ReadonlySet<EventKind> = new Set<EventKind>([
  'responded',
  'workaround-applied',
  'update-posted',
  'note-added',
  'message-received',
  'held',
  'releveled',
  'fix-proposed',
  'resolved',
  'closed',
  'reopened',
  'cancelled',
  'clock-breached',
  'merged',
]);

/** Adds those who follow one ticket to a row of the table, so that a contract's own row does not drop them. */
export const withFollowers = (kind: EventKind, row: NoticeTable[EventKind]): NoticeTable[EventKind] => ({
  mentioned: 'email',
  ...(watched.has(kind) ? { watchers: 'email' } : {}),
  ...(row.requester === undefined ? {} : { cc: 'email' }),
  ...row,
});
