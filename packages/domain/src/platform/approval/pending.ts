import type { Summary } from '../signature/rules.ts';
import { missingOf } from './quorum/rules.ts';
import type { ApprovalRecord } from './rules.ts';

/** What is known of an approval when it is asked for. */
export type AskedApproval = Omit<
  ApprovalRecord,
  'state' | 'signatures' | 'delegations' | 'missing' | 'updatedAt' | 'rev' | 'summary'
> & {
  /** `'statement'` is for a text that Perennial did not write. */
  summary: Summary | 'statement';
};

/** Nobody has signed it. */
export const pendingApproval = ({ summary, ...asked }: AskedApproval): ApprovalRecord => ({
  ...asked,
  ...(typeof summary === 'object' && { summary }),
  state: 'pending',
  signatures: [],
  delegations: [],
  missing: missingOf({ policy: asked.policy, signatures: [] }),
  updatedAt: asked.openedAt,
  rev: 0,
});
