import type { Traced } from '@perennial/domain/platform/trace/context';
import type { mongo } from 'mongoose';
import type { Collections } from '../../core/collections.ts';
import type { Queued } from '../../core/rows.ts';
import { defaultPriority, jobsOf } from '../job/row.ts';
import type { Notice } from './port.ts';

/** A job that turns an event into deliveries, where the event's writer could not. */
export type NoticeJob = Queued & Notice & { _id: string; kind: 'notice'; priority: number };

export const noticeJobs = (rows: Collections): mongo.Collection<NoticeJob> => jobsOf(rows);

export const noticeJob = (notice: Notice, now: number, trace: Traced): NoticeJob => ({
  _id: `notice/${notice.workflowId}/${notice.event.seq}`,
  kind: 'notice',
  priority: defaultPriority,
  ...notice,
  state: 'queued',
  dueAt: now,
  attempts: 0,
  createdAt: now,
  ...trace,
});
