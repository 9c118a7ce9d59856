/**
 * The ticket's vocabulary and its state machine: which command is legal from which state. Pure data, safe in
 * the workflow sandbox.
 */

export const ticketTypes = ['incident', 'request', 'question', 'change', 'alert'] as const;
export type TicketType = (typeof ticketTypes)[number];

/** The types that a person can give a ticket afterwards, or a request type. Alerts come from monitoring. */
export const selectableTypes = ['incident', 'request', 'question', 'change'] as const satisfies TicketType[];
export type SelectableType = (typeof selectableTypes)[number];

/** No assignee, in a filter or in `assign`. No person's id starts with a hyphen. */
export const nobody = '-';

export const unresolvedStates = [
  'new',
  'triaged',
  'responded',
  'in-progress',
  'waiting',
  'approving',
  'verifying',
] as const;
export const openStates = [...unresolvedStates, 'resolved'] as const;
/** No SLA applies and no work is done, unless the ticket is reopened. */
export const endedStates = ['closed', 'cancelled'] as const;
export const ticketStates = [...openStates, ...endedStates] as const;
export type TicketStateName = (typeof ticketStates)[number];

/** Accepts any string, for use on rows and API responses. */
export const isEnded = (state: string): boolean => endedStates.some((one) => one === state);

export const isUnresolved = ({ state }: { state: TicketStateName }): boolean =>
  unresolvedStates.some((one) => one === state);

/** Every contract has these. P4 exists only where a contract defines it. */
export const requiredLevels = ['P1', 'P2', 'P3'] as const;
export const levels = [...requiredLevels, 'P4'] as const;
export type Level = (typeof levels)[number];

export const isStricter = (level: Level, than: Level): boolean =>
  levels.indexOf(level) < levels.indexOf(than);

export const impacts = ['site', 'module', 'department', 'user'] as const;
export type Impact = (typeof impacts)[number];

export const urgencies = ['critical', 'high', 'normal', 'low'] as const;
export type Urgency = (typeof urgencies)[number];

export const ticketChannels = [
  'api',
  'portal',
  'email',
  'phone',
  'wecom',
  'chatbot',
  'self-diagnosis',
  'alert',
] as const;
export type TicketChannel = (typeof ticketChannels)[number];

/** How a message that staff record for the customer arrived. */
export const messageChannels = ['phone', 'email', 'wecom'] as const satisfies TicketChannel[];
export type MessageChannel = (typeof messageChannels)[number];

/** What kind of defect an incident is (step 2 of the catalogue). */
export const faultClasses = ['configuration', 'data', 'interface', 'code'] as const;
export type FaultClass = (typeof faultClasses)[number];

/** What kind of work a service request asks for. */
export const requestKinds = [
  'customization',
  'report',
  'interface',
  'training',
  'advice',
  'upgrade',
  'inspection',
  'drill',
  'migration',
  'compliance',
  'improvement',
] as const;
export type RequestKind = (typeof requestKinds)[number];

/** How long before its entry a ticket's clocks may start. */
export const maxReportAgeDays = 7;

export const holdTargets = ['customer', 'vendor', 'window'] as const;
export type HoldTarget = (typeof holdTargets)[number];

export const replyOutcomes = ['wait', 'resolve'] as const;
export type ReplyOutcome = (typeof replyOutcomes)[number];

export const checkKinds = ['function', 'data', 'regression'] as const;
export type CheckKind = (typeof checkKinds)[number];

export const commandNames = [
  'acknowledge',
  'triage',
  'assign',
  'respond',
  'start',
  'workaround',
  'updates',
  'messages',
  'record-customer-message',
  'mark-read',
  'hold',
  'resume',
  'priority',
  'propose-fix',
  'approve',
  'verify',
  'rollback',
  'accept',
  'close',
  'reopen',
  'cancel',
  'alert-ended',
  'attach-clock',
  'stop-clock',
  'log-work',
  'retarget',
  'tag',
  'watch',
  'cc',
  'link',
  'unlink',
  'major-incident',
  'merge',
  'absorb',
  'delivery-failed',
  'delivery-settled',
  'rate',
  'answer',
  'retype',
  'set-fields',
  'correct',
] as const;
export type CommandName = (typeof commandNames)[number];

/** Issued only by the system; they have no HTTP route. */
const internal = [
  'alert-ended',
  'retarget',
  'absorb',
  'delivery-failed',
  'delivery-settled',
] as const satisfies CommandName[];
export type PostedCommand = Exclude<CommandName, (typeof internal)[number]>;

const isPosted = (name: CommandName): name is PostedCommand => !internal.some((i) => i === name);
export const postedCommands: readonly PostedCommand[] = commandNames.filter(isPosted);

/** Auxiliary commands, which are not offered as next steps. */
const auxiliaryCommands: ReadonlySet<CommandName> = new Set<CommandName>([
  'attach-clock',
  'stop-clock',
  'log-work',
  'retarget',
  'tag',
  'watch',
  'cc',
  'link',
  'unlink',
  'major-incident',
  'merge',
  'absorb',
  'delivery-failed',
  'delivery-settled',
  'rate',
  'retype',
  'set-fields',
  'correct',
]);

export const maxBulkTickets = 100;

/** The most entries that a ticket holds in each of its lists. */
export const listLimits = { tags: 20, watchers: 20, cc: 20, links: 50 } as const;

/** The states from which each command may be given. */
export const legalFrom: Record<CommandName, readonly TicketStateName[]> = {
  'acknowledge': ['new', 'triaged'],
  'triage': ['new', 'triaged', 'responded', 'in-progress'],
  'assign': openStates,
  'respond': ['new', 'triaged'],
  'start': ['responded'],
  'workaround': ['responded', 'in-progress'],
  'updates': openStates,
  'messages': openStates,
  'record-customer-message': openStates,
  'mark-read': ['resolved'],
  'hold': ['triaged', 'responded', 'in-progress', 'approving', 'verifying'],
  'resume': ['waiting'],
  'priority': openStates,
  'propose-fix': ['in-progress'],
  'approve': ['approving'],
  'verify': ['verifying'],
  'rollback': ['verifying'],
  'accept': ['resolved'],
  'close': ['resolved'],
  'reopen': ['resolved', 'closed'],
  'cancel': unresolvedStates,
  'alert-ended': openStates,
  'attach-clock': openStates,
  'stop-clock': openStates,
  'log-work': openStates,
  'retarget': openStates,
  'tag': ticketStates,
  'watch': ticketStates,
  'cc': ticketStates,
  'link': ticketStates,
  'unlink': ticketStates,
  'major-incident': ticketStates,
  'merge': unresolvedStates,
  // The target may have closed since the other ticket was merged into it.
  'absorb': ticketStates,
  'delivery-failed': ticketStates,
  'delivery-settled': ticketStates,
  'rate': ['resolved', 'closed'],
  'answer': ['new', 'triaged', 'responded', 'in-progress', 'waiting'],
  'retype': ['new', 'triaged', 'responded', 'in-progress'],
  'set-fields': ticketStates,
  'correct': ticketStates,
};

/** The state of the work. For a ticket on hold, it is the one to which the ticket returns. */
export const workStateOf = (ticket: {
  state: TicketStateName;
  hold?: { from: TicketStateName } | undefined;
}): TicketStateName => ticket.hold?.from ?? ticket.state;

/** The fields of a ticket that decide which commands it takes. */
type Facts = {
  state: TicketStateName;
  type: TicketType;
  milestones: Partial<Record<'acknowledgedAt' | 'acceptedAt' | 'archivedAt', number>>;
  level: Level;
  outageAt?: number;
  fix?: object;
  workaround?: object;
  run?: string;
  fingerprint?: string;
  needsApproval?: true;
  lastWriter?: string;
  unreadSince?: number;
  pendingRollback?: object;
  pendingApproval?: { no?: string };
};

/** Whether an answer can resolve the ticket. A fix must be verified, and an outage is never a mere question. */
export const isAnswerable = (ticket: Facts): boolean => {
  const { type, level } = ticket;
  if (ticket.fix) return false;
  if (type === 'question') return ticket.outageAt === undefined || level !== 'P1';
  const hasRequester = type !== 'alert' && (ticket.run ?? ticket.fingerprint) === undefined;
  return hasRequester && isStricter('P2', level) && !ticket.workaround && !ticket.needsApproval;
};

/** The cause may be unknown until somebody answers, so a ticket can wait before its triage once staff have replied. */
export const isLegal = (name: CommandName, { state, lastWriter }: Facts): boolean =>
  legalFrom[name].includes(state) || (name === 'hold' && state === 'new' && lastWriter === 'staff');

/** Conditions beyond the state; a command without a row has none. */
const guards: Partial<Record<CommandName, (ticket: Facts) => boolean>> = {
  'acknowledge': (t) => t.milestones.acknowledgedAt === undefined,
  // An approval with a number needs signatures instead of this command.
  'approve': (t) => t.pendingApproval?.no === undefined,
  'verify': (t) => t.pendingRollback === undefined,
  'rollback': (t) => t.pendingRollback !== undefined,
  'accept': (t) => t.milestones.acceptedAt === undefined,
  'mark-read': (t) => t.unreadSince !== undefined,
  'answer': isAnswerable,
  'alert-ended': (t) => t.type === 'alert',
};

/** The commands allowed now. Listed in illegal-transition errors and offered by the console. */
export const nextCommands = (ticket: Facts): CommandName[] =>
  ticket.milestones.archivedAt !== undefined
    ? []
    : commandNames.filter(
        (name) => !auxiliaryCommands.has(name) && isLegal(name, ticket) && (guards[name]?.(ticket) ?? true),
      );
