import type { ApprovalRecord } from '../../platform/approval/rules.ts';
import type { ChangeRecord, ChangeStep } from './rules.ts';

type Approval = Pick<ApprovalRecord, 'no' | 'state' | 'executor' | 'author'>;

/** The steps that bring a change to where its approval is; none where it is there, or beyond what an approval says. */
export const stepsAfter = (
  { state, approval }: Pick<ChangeRecord, 'state' | 'approval'>,
  { no, state: decided, executor, author }: Approval,
): ChangeStep[] => {
  const ask: ChangeStep[] =
    state === 'open' || (state === 'rejected' && approval !== no) ? [{ name: 'ask', approval: no }] : [];
  const isAsked = ask.length > 0 || (approval === no && (state === 'approving' || state === 'approved'));
  if (!isAsked) return [];
  const grant: ChangeStep[] = state === 'approved' ? [] : [{ name: 'grant' }];
  switch (decided) {
    case 'pending':
      // A signature was taken back: what was granted lapses, and is asked for again.
      return state === 'approved' ? [{ name: 'lapse' }, { name: 'ask', approval: no }] : ask;
    case 'approved':
      return [...ask, ...grant];
    case 'executing':
      return [...ask, ...grant, { name: 'execute', executor: executor ?? author }];
    case 'rejected':
      return [...ask, { name: 'refuse' }];
    case 'expired':
      return ask.length > 0 ? [] : [{ name: 'lapse' }];
  }
};
