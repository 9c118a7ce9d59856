import type { RunIssue } from '@perennial/domain/delivery/migration/issues/rules';

export type IssueRow = {
  /** `{tenant}/{no}/{kind}/{about}` */
  _id: string;
  tenant: string;
  customer: string;
  site: string;
  no: string;
  issue: RunIssue;
  time: number;
  ticket?: string;
  gone: boolean;
  /** `settled`: the ticket is up to date. */
  state: 'queued' | 'settled';
  dueAt: number;
  attempts: number;
  error?: string;
};
