import { msg } from '@perennial/messages/plain';

/**
 * Distinguishes two records that were given the same number, which can happen once the store has been restored from an
 * older backup. Both fields are fixed at opening and exist in the rows and workflow inputs of every release.
 */
export type RecordIdentity = { openedAt: number; customer?: string | undefined };

export const identityOf = ({ openedAt, customer }: RecordIdentity): RecordIdentity => ({
  openedAt,
  ...(customer === undefined ? {} : { customer }),
});

export const isSameRecord = (a: RecordIdentity, b: RecordIdentity): boolean =>
  a.openedAt === b.openedAt && a.customer === b.customer;

/** `target`: the record that the sender of a command read. Absent in commands from workflows and from older releases. */
export type Targeted = { target?: RecordIdentity };

export const isForAnotherRecord = (record: RecordIdentity, { target }: Targeted): boolean =>
  target !== undefined && !isSameRecord(record, target);

export const numberConflict = msg('service.numberConflict');

export const workflowBehind = msg('service.workflowBehind');

/** The type of a failed write whose events contradict the stored ones. */
export const divergedFailure = 'DivergedEvents';
