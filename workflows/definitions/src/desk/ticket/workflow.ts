/**
 * One ticket, from its opening to the end of its reopen period. workflows/README.md has its state diagram.
 *
 * Intake stores the ticket with its first SLA deadlines, and then starts this workflow. Agents triage it, respond, propose
 * a fix and verify it. Each of these commands is an update, which a validator refuses if the ticket's state forbids it.
 *
 * One timer waits for the nearest deadline. By default a clock warns at 50 % and 80 % of its target. At 100 % it records a
 * breach and escalates to the group's lead and then the manager, unless the contract has escalation steps of its own.
 * A breach does not change the ticket's state.
 *
 * A fix that needs signatures starts an `approval` child workflow. Once the fix is approved, it is verified by function,
 * data and regression checks. A failed check starts the fix's rollback, and the ticket returns to `in-progress`. If all
 * pass, it is resolved. Once it has its change record, it closes when the customer accepts or the contract's period ends.
 *
 * `allow.ts` validates the commands. They are dispatched as events to a pure reducer, `apply.ts`, as are deadlines and the
 * results of activities. The loop below does the work that the resulting state asks for.
 */

import { planInWallTime } from '@perennial/domain/contracts/sla/count/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Display, defaultDisplay, describedAs } from '@perennial/domain/platform/flow/display/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import {
  allHandlersFinished,
  CancellationScope,
  condition,
  makeContinueAsNewFunc,
  setCurrentDetails,
  workflowInfo,
} from '@temporalio/workflow';
import { timerOptions } from '../../platform/flow/deadline-name.ts';
import { initialState } from './apply.ts';
import { attributeWriter } from './attributes.ts';
import type { TicketInput } from './contract.ts';
import { earlier, nextDeadline } from './deadlines.ts';
import { currentDetails } from './details.ts';
import { backgroundTasks } from './run/background.ts';
import { setHandlers } from './run/handlers.ts';
import { Machine } from './run/machine.ts';
import { type Activities, activitiesFor } from './run/proxies.ts';
import { wakeUpSpreader } from './run/spread.ts';
import { deadlineTimer } from './run/timer.ts';
import { planRequestsOf } from './settle-clocks.ts';
import type { TicketState } from './state.ts';
import { isArchived, projectionOf } from './writes.ts';

/** A run continues as new after this many history events, or earlier if the server suggests it. */
const historyLimit = 1_500;

export async function ticket(input: TicketInput): Promise<TicketRecord> {
  const { display = defaultDisplay } = input;
  const machine = new Machine(input.carried ?? initialState(input));
  const { no } = machine.state.record;
  const attributes = attributeWriter(machine.state.record, Date.now());

  // Commands, and the outcomes of approvals, can arrive from here on.
  setHandlers(machine);

  const activities = activitiesFor(() => machine.state.record);
  const wakeUps = wakeUpSpreader(activities);
  const tasks = backgroundTasks(machine, activities, display);
  const timer = deadlineTimer(machine, (label) => timerOptions(no, label, display));
  CancellationScope.current().cancelRequested.catch((e: unknown) => machine.fail(e));
  setCurrentDetails(currentDetails(machine.state.record, display));

  for (;;) {
    machine.changed = false;
    if (machine.failure) throw machine.failure;

    // Record the warnings, breaches and escalations that are due.
    const due = nextDeadline(machine.state);
    if (due && due.at <= Date.now()) machine.dispatch({ type: 'deadline' });

    // Checks, rollbacks and approvals run beside the loop, so that they delay no deadline.
    tasks.start();
    const { state } = machine;
    attributes.writeIfDue(state.record, Date.now());
    const shouldContinueAsNew = isHistoryLong() && tasks.isIdle();

    // Do the first of these that applies, and then look at the state again.
    if (state.toPlan.length > 0) await planClocks(machine, activities, input);
    else if (machine.needsFlush()) await flush(machine, activities, display);
    else if (isArchived(state.record) && !tasks.isOpeningApproval() && !state.wanted.tell) break;
    else if (wakeUps.needsLookup(state)) await wakeUps.lookUp(state);
    else if (shouldContinueAsNew && allHandlersFinished()) {
      timer.set(undefined);
      attributes.write(state.record, Date.now());
      return continueAsNew(input, state, display);
    } else {
      // Nothing to do: wait for the next command, result or deadline.
      timer.set(earlier(wakeUps.next(state), attributes.nextUpdate(state.record)));
      if (shouldContinueAsNew) await condition(() => machine.changed || allHandlersFinished());
      else if (!machine.changed) await machine.nextChange();
    }
  }

  // The reopen period has ended.
  attributes.write(machine.state.record, Date.now());
  await condition(allHandlersFinished);
  return machine.state.record;
}

const isHistoryLong = (): boolean => {
  const { historyLength, continueAsNewSuggested } = workflowInfo();
  return continueAsNewSuggested || historyLength >= historyLimit;
};

/** Calendar arithmetic depends on the host's time zone data, so it runs in a local activity. A 24x7 clock needs none. */
const planClocks = async (machine: Machine, activities: Activities, input: TicketInput): Promise<void> => {
  const requests = planRequestsOf(machine.state, Date.now());
  const known = requests.flatMap((request) => planInWallTime(request) ?? []);
  const plans =
    input.plansWallTime && known.length === requests.length
      ? known
      : await activities.planClocks(input.record.tenant, requests);
  machine.dispatch({ type: 'planned', requests, plans });
};

/** Writes the record and its new events to the store. If a command's caller waits for them, it writes them instead, which saves an activity. */
const flush = (machine: Machine, activities: Activities, display: Display): Promise<void> => {
  machine.dispatch({ type: 'flushing' });
  const { record } = machine.state;
  const projection = projectionOf(machine.state);
  setCurrentDetails(currentDetails(record, display));
  if (machine.tryHandOver(projection)) return Promise.resolve();
  return activities
    .projectTicket(projection)
    .then(() => machine.dispatch({ type: 'flushed', seq: record.seq }));
};

/** The server drops a run's summary here, so the memo repeats it. */
const continueAsNew = (input: TicketInput, state: TicketState, display: Display): Promise<never> => {
  const { no, level, customer, title } = state.record;
  const { memo } = describedAs({ no, summary: summaryLine(no, level, customer, title) }, display);
  return makeContinueAsNewFunc<typeof ticket>({ memo })({ ...input, carried: state });
};
