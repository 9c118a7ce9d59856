import type { Evidence, PlannedObligation } from '@perennial/domain/contracts/obligation/rules';
import type { DateRange } from '@perennial/domain/time/rules';

/** `untracked`: its period was over before it was planned, and there is no evidence. `missed`: open when the year closed. */
export const obligationStates = ['open', 'overdue', 'done', 'missed', 'untracked', 'cancelled'] as const;

export type ObligationState = (typeof obligationStates)[number];

export type Obligation = PlannedObligation & {
  state: ObligationState;
  /** Reminders and escalations that were due up to this instant are dealt with. */
  notifiedUntil: number;
  escalatedAt?: number | undefined;
  evidence?: Evidence | undefined;
  late?: true | undefined;
};

export type NoticePolicy = {
  remindDaysBefore: number[];
  escalateAfterDays: number;
  escalateTo?: string | undefined;
};

export type YearSummary = Record<ObligationState | 'late', number> & {
  /** The open or overdue obligation that is due first. */
  next?: Pick<Obligation, 'kind' | 'dueOn' | 'owner'> | undefined;
};

export type ContractYear = DateRange & {
  tenant: string;
  customer: string;
  /** `{contract}.{calendar year of its first day}` */
  id: string;
  contract: string;
  /** The contract version that it was last planned from. */
  version: number;
  timeZone: string;
  notices: NoticePolicy;
  obligations: Obligation[];
  summary: YearSummary;
  /** Evidence from before this instant is a demo's generated history. */
  demoUntil?: number | undefined;
  openedAt: number;
  closedAt?: number | undefined;
  rev: number;
};

export const isPending = ({ state }: Pick<Obligation, 'state'>): boolean =>
  state === 'open' || state === 'overdue';
