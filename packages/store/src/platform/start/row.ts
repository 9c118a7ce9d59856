import { type Traced, traced } from '@perennial/domain/platform/trace/context';
import type { mongo } from 'mongoose';
import type { Collections } from '../../core/collections.ts';
import type { Queued } from '../../core/rows.ts';
import { defaultPriority, jobsOf } from '../job/row.ts';
import type { StartRow } from './port.ts';

/** A job that starts a record's workflow or signals it, and is then deleted. */
export type StartJob = Queued & {
  _id: string;
  kind: 'start';
  tenant: string;
  priority: number;
  input: unknown;
  /** Set if its writer sends it, so that it wakes no relay. */
  leaseId?: string;
};

export const startJobs = (rows: Collections): mongo.Collection<StartJob> => jobsOf(rows);

const prefix = 'start/';

export const startKey = (id: string): string => prefix + id;

/** `id`: the workflow's, or for a signal one that begins with it. It counts as a backlog from `dueAt` on. */
export const startJob = (
  { id, tenant, input, dueAt }: { id: string; tenant: string; input: unknown; dueAt: number },
  trace: Traced = traced(),
): StartJob => ({
  _id: startKey(id),
  kind: 'start',
  tenant,
  priority: defaultPriority,
  input,
  state: 'queued',
  dueAt,
  attempts: 0,
  createdAt: dueAt,
  ...trace,
});

export const startOf = ({ _id, tenant, input, attempts, createdAt, traceparent }: StartJob): StartRow => {
  const id = _id.slice(prefix.length);
  return { id, workflowId: id, tenant, input, attempts, createdAt, ...(traceparent && { traceparent }) };
};
