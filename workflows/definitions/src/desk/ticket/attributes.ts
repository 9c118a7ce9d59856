/** The ticket's search attributes, with the names that `packages/temporal` registers. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { nearestDueAt } from '@perennial/domain/desk/ticket/scheduling/rules';
import { type SearchAttributes, upsertSearchAttributes } from '@temporalio/workflow';
import type { Deadline } from './deadlines.ts';

const slaState = ({ clocks }: TicketRecord): string => {
  const states = new Set(clocks.filter((c) => c.goal !== 'update' && c.kind === 'sla').map((c) => c.state));
  for (const state of ['breached', 'running', 'paused', 'met'] as const) if (states.has(state)) return state;
  return 'none';
};

export const attributesOf = (record: TicketRecord): SearchAttributes => {
  const due = nearestDueAt(record.clocks);
  return {
    Phase: [record.state],
    SlaState: [slaState(record)],
    Priority: [record.level],
    Site: [record.site],
    Module: [record.module],
    Assignee: record.assignee === undefined ? [] : [record.assignee],
    SlaDueAt: due === undefined ? [] : [new Date(due)],
    NextDeadline: record.nextDeadline === undefined ? [] : [new Date(record.nextDeadline)],
  };
};

/** An attribute update costs the server as much as a whole ticket step, so steps in quick succession share one. */
const minIntervalMs = 30_000;

/** Updates the search attributes at once, or at the end of the minimum interval if they were updated recently. */
export const attributeWriter = (first: TicketRecord, startedAt: number) => {
  let text = JSON.stringify(attributesOf(first));
  let sla = slaState(first);
  let writtenAt = startedAt;
  const write = (record: TicketRecord, now: number): void => {
    const attributes = attributesOf(record);
    const next = JSON.stringify(attributes);
    if (next === text) return;
    upsertSearchAttributes(attributes);
    text = next;
    sla = slaState(record);
    writtenAt = now;
  };
  return {
    write,
    writeIfDue: (record: TicketRecord, now: number): void => {
      // A breach must be searchable at once.
      const isNewlyBroken = sla !== 'breached' && slaState(record) === 'breached';
      if (now >= writtenAt + minIntervalMs || isNewlyBroken) write(record, now);
    },
    nextUpdate: (record: TicketRecord): Deadline | undefined =>
      JSON.stringify(attributesOf(record)) === text
        ? undefined
        : { at: writtenAt + minIntervalMs, label: 'show in lists' },
  };
};
