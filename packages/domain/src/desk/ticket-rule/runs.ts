import type { TicketEvent } from '../../platform/audit/rules.ts';
import { isRule } from '../../scope/rules.ts';
import type { TicketRecord } from '../ticket/record/rules.ts';
import { meetsConditions } from './match.ts';
import type { TicketRule } from './rules.ts';

export type RuleRun = {
  ticket: string;
  /**
   * The ticket's `seq` after the change that started the chain of rules. A rule acts once for each origin, so rules that
   * trigger each other cannot loop.
   */
  origin: number;
  rule: string;
  /** Of several rules that match one change, only the first assigns. */
  assigns: boolean;
};

/** The id of the run's job, and the request id of its events. */
export const runId = ({ ticket, origin, rule, assigns }: RuleRun): string =>
  [ticket, origin, rule, ...(assigns ? ['assign'] : [])].join('.');

export const parseRunId = (id = ''): RuleRun => {
  const [ticket = '', origin, rule = '', assign] = id.split('.');
  return { ticket, origin: Number(origin), rule, assigns: assign !== undefined };
};

/** The runs that a ticket's new events cause. `record` is the ticket after them. */
export const runsFor = (
  rules: readonly TicketRule[],
  record: TicketRecord,
  events: readonly TicketEvent[],
): RuleRun[] => {
  const originOf = ({ actor, requestId }: TicketEvent): number =>
    isRule(actor) ? parseRunId(requestId).origin : record.seq;
  const runs: RuleRun[] = [];
  for (const rule of rules) {
    const { no, on, actions } = rule;
    const triggers = events.filter(
      (event) => on.some((one) => one === event.kind) && meetsConditions(record, rule, event),
    );
    if (triggers.length === 0) continue;
    const assigns = (actions.assignee ?? actions.group) !== undefined && !runs.some((run) => run.assigns);
    runs.push({ ticket: record.no, origin: Math.max(...triggers.map(originOf)), rule: no, assigns });
  }
  return runs;
};
