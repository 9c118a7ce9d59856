/** Converts workflow events to audit entries. The audit trail numbers those after the first itself. */
import type { FlowEvent } from '@perennial/domain/platform/flow/rules';
import { hashOf } from '../../core/hash.ts';
import type { Entry } from '../audit/entry.ts';

/** `type` (e.g. `migration`) and `id` name the audit stream. */
export type FlowRef = { type: string; id: string; tenant: string; customer?: string; rev: number };

export const streamOf = ({ tenant, type, id }: FlowRef): { tenant: string; stream: string } => ({
  tenant,
  stream: `${type}/${id}`,
});

export const flowEntries = (
  of: FlowRef,
  record: unknown,
  events: readonly FlowEvent<string>[],
  cause: Entry['cause'],
): Entry[] => {
  const { type, id, customer, rev } = of;
  const hash = events.length === 0 ? '' : hashOf(record);
  return events.map(({ seq, kind, at, actor, data, reason, requestId }) => ({
    ...streamOf(of),
    ...(customer === undefined ? {} : { customer }),
    ...(seq === 1 ? { seq } : {}),
    at: new Date(at).toISOString(),
    actor: { id: actor.id, kind: actor.kind },
    action: `${type}.${kind}`,
    ...(reason === undefined ? {} : { reason }),
    record: { type, id, rev, hash },
    changes: Object.keys(data).length === 0 ? [] : [{ path: `/events/${seq}`, old: null, new: data }],
    cause: { ...cause, ...(requestId === undefined ? {} : { requestId }) },
  }));
};
