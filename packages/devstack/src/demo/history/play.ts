/** One ticket of the demo's past, from its opening to its end, as people would have handled it. */

import { refusal } from '@perennial/definitions/desk/ticket/allow';
import type { TicketInput } from '@perennial/definitions/desk/ticket/contract';
import { pastOf } from '@perennial/definitions/desk/ticket/past';
import { hourMs, minuteMs } from '@perennial/domain/contracts/calendar/dates';
import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import { termsOfLevel } from '@perennial/domain/contracts/contract/rules';
import { planClock } from '@perennial/domain/contracts/sla/plan';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { Requester, TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import {
  type CommandName,
  type FaultClass,
  faultClasses,
  type Impact,
  type RequestKind,
  type TicketType,
  type Urgency,
} from '@perennial/domain/desk/ticket/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Actor } from '@perennial/domain/scope/rules';

/** `cases.yaml` says what the spans are counted in. */
export type Case = {
  on: [day: number, time: string];
  site: string;
  module: string;
  urgent: [Impact, Urgency];
  title: string;
  type?: TicketType;
  kind: FaultClass | RequestKind;
  answered: number;
  workaround?: number;
  solved?: number;
  withdrawn?: number;
  asked?: [after: number, answered: number];
  again?: [after: number, solved: number];
  work?: number;
  rating?: number;
};

const agent: Actor = { id: 'li-wei', kind: 'person', role: 'agent', name: '李伟' };
const checker: Actor = { id: 'zhou-na', kind: 'person', role: 'agent', name: '周娜' };
const lead: Actor = { id: 'chen-jie', kind: 'person', role: 'lead', name: '陈杰' };

/** Whoever has asked also answers and accepts. */
export const writerOf = ({ name, email = name }: Requester): Actor => ({
  id: email.replace(/@.*/, '').replace('.', '-'),
  kind: 'customer',
  role: 'customer',
  name,
});

const isFault = (kind: Case['kind']): kind is FaultClass => faultClasses.some((one) => one === kind);

type Said = { [N in CommandName]: { name: N; body: CommandBodies[N] } }[CommandName];
type Step = [at: number, said: Said, actor?: Actor];

const fix = {
  summary: '已查明原因并修正',
  changeRecord: {
    what: '更正设置，并补处理受影响的单据',
    impact: '仅限所述单据',
    prevention: '加入每日巡检',
  },
};
const checks = (['function', 'data', 'regression'] as const).map((kind) => ({
  kind,
  result: 'pass' as const,
}));

/** A fix that is in effect at `at`; one of the code, and a change, is approved first. */
const solving = (at: number, { kind, type }: Case): Step[] => {
  const approval: Step = [
    at - 10 * minuteMs,
    { name: 'approve', body: { verdict: 'approve', reason: '已在测试库验证' } },
    lead,
  ];
  return [
    [at - 20 * minuteMs, { name: 'propose-fix', body: fix }],
    ...(kind === 'code' || type === 'change' ? [approval] : []),
    [at, { name: 'verify', body: { checks } }, checker],
  ];
};

/** Customers who rate accept it themselves, the next day; for the others it is closed. */
const ending = (at: number, { rating }: Case, writer: Actor): Step =>
  rating === undefined
    ? [at + 30 * hourMs, { name: 'close', body: {} }]
    : [at + 20 * hourMs, { name: 'accept', body: { rating } }, writer];

/** In the order of their instants. */
const stepsOf = (
  of: Case,
  { openedAt, context, requester }: TicketRecord,
  updateEveryMs: number | undefined,
): Step[] => {
  const { routing } = context;
  const writer = writerOf(requester);
  const assignee = ((isFault(of.kind) && routing[of.kind]) || routing.default)?.members[0];
  const answeredAt = openedAt + of.answered * minuteMs;
  const plan = { plan: '先核对最近一次变更，再处理受影响的单据', none: '尚未改动系统', nextSteps: [] };
  const steps: Step[] = [
    [Math.min(openedAt + 4 * minuteMs, answeredAt), { name: 'acknowledge', body: {} }],
    [
      Math.min(openedAt + 9 * minuteMs, answeredAt),
      { name: 'triage', body: isFault(of.kind) ? { class: of.kind } : { requestKind: of.kind } },
    ],
    ...(assignee === undefined
      ? []
      : ([
          [Math.min(openedAt + 10 * minuteMs, answeredAt), { name: 'assign', body: { assignee } }],
        ] satisfies Step[])),
    [answeredAt, { name: 'respond', body: plan }],
    [answeredAt + minuteMs, { name: 'start', body: {} }],
  ];
  if (of.workaround !== undefined)
    steps.push([
      openedAt + of.workaround * minuteMs,
      { name: 'workaround', body: { what: '改用备用流程，业务可继续', confirmedBy: '现场主管' } },
    ]);
  if (of.asked) {
    const [after, answered] = of.asked;
    const askedAt = openedAt + after * hourMs;
    steps.push(
      [askedAt, { name: 'hold', body: { on: 'customer', reason: '等待客户提供样例' } }],
      [askedAt + answered * hourMs, { name: 'messages', body: { text: '样例已上传' } }, writer],
    );
  }
  if (of.solved === undefined) {
    steps.push([openedAt + (of.withdrawn ?? 1) * hourMs, { name: 'cancel', body: { reason: '重复提交' } }]);
    return steps.toSorted(([a], [b]) => a - b);
  }
  let solvedAt = openedAt + of.solved * hourMs;
  if (of.work !== undefined) {
    const to = solvedAt - hourMs;
    steps.push([to, { name: 'log-work', body: { from: to - of.work * hourMs, to } }]);
  }
  for (let at = answeredAt; updateEveryMs !== undefined;) {
    at += updateEveryMs - 5 * minuteMs;
    if (at >= solvedAt) break;
    steps.push([at, { name: 'updates', body: { text: '处理中，稍后继续通报', visibility: 'public' } }]);
  }
  steps.push(...solving(solvedAt, of));
  if (of.again) {
    const [after, solved] = of.again;
    const reopenedAt = solvedAt + after * hourMs;
    solvedAt = reopenedAt + solved * hourMs;
    steps.push([reopenedAt, { name: 'reopen', body: { reason: '问题再次出现' } }, writer]);
    steps.push(...solving(solvedAt, of));
  }
  return [...steps, ending(solvedAt, of, writer)].toSorted(([a], [b]) => a - b);
};

/** Undefined for one that has not ended by `now`: open tickets are carried by their workflows. */
export const played = (
  of: Case,
  { record: first, terms, event }: TicketInput & { event: TicketEvent },
  { calendars, now }: { calendars: CalendarLookup; now: number },
): { record: TicketRecord; events: TicketEvent[] } | undefined => {
  // It has no workflow that could take it up again.
  const input = { record: first, terms: { ...terms, reopenWithinMs: 0 } };
  const past = pastOf(input, (requests) => requests.map((request) => planClock(request, calendars)));
  const steps = stepsOf(of, first, termsOfLevel(terms, first.level).updateEveryMs);
  const end = steps.at(-1)?.[0] ?? first.openedAt;
  if (end >= now) return undefined;
  for (const [at, said, actor = agent] of steps) {
    past.until(at);
    past.answerCalls(at, [lead.id]);
    const { no, seq } = past.state().record;
    const envelope = { ...said, id: `${no}-${seq}`, actor, receivedAt: at, requestId: 'demo-seed' };
    const refused = refusal(past.state(), envelope);
    if (refused) throw new Error(`the demo's ${no} refuses ${said.name}: ${refused.message}`);
    past.dispatch({ type: 'command', envelope }, at);
  }
  past.until(end);
  past.dispatch({ type: 'flushing' }, end);
  const { record, events } = past.state();
  return { record, events: [event, ...events] };
};
