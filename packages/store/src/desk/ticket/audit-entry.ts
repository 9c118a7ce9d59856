import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Change, TicketEvent } from '@perennial/domain/platform/audit/rules';
import { hashOf } from '../../core/hash.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import type { Stream } from '../../platform/audit/heads.ts';

export type Cause = { workflowId?: string; runId?: string };

/** Later events log only what changes. A year's verifier replays them from here. */
const firstTerms = ({ contract, clocks }: TicketRecord): Change[] => [
  { path: '/contract', old: null, new: contract },
  ...clocks
    .filter(({ kind }) => kind === 'sla')
    .map(({ name, kind, level, dueAt }) => ({
      path: `/clocks/${name}`,
      old: null,
      new: { kind, level, dueAt },
    })),
];

/** Converts ticket events to audit entries. Their free text becomes commitments when appended. */
export const entriesOf = (record: TicketRecord, events: TicketEvent[], cause: Cause): Entry[] => {
  if (events.length === 0) return [];
  const hash = hashOf(record);
  return events.map((event) => ({
    tenant: record.tenant,
    customer: record.customer,
    stream: `ticket/${record.no}`,
    seq: event.seq,
    at: new Date(event.at).toISOString(),
    actor: { id: event.actor.id, kind: event.actor.kind },
    action: `ticket.${event.kind}`,
    ...(event.reason === undefined ? {} : { reason: event.reason }),
    record: { type: 'ticket', id: record.no, rev: record.rev, hash },
    changes: [
      ...event.changes,
      ...(Object.keys(event.data).length === 0
        ? []
        : [{ path: `/events/${event.seq}`, old: null, new: event.data }]),
      ...(event.kind === 'opened' ? firstTerms(record) : []),
    ],
    cause: { ...cause, ...(event.requestId === undefined ? {} : { requestId: event.requestId }) },
  }));
};

export const streamOf = ({ record: { tenant, no } }: { record: TicketRecord }): Stream => ({
  tenant,
  stream: `ticket/${no}`,
});
