/** Nobody signs an edition whose records have changed. */

import { type Message, msg } from '@perennial/messages/message';
import type { JobDeps } from '../../../background.ts';
import { signalWithdrawal } from '../../../platform/approval/actions/withdraw.ts';
import type { Store } from '../../../store.ts';
import { inBoth } from '../messages.ts';
import { isStale, scopeOf } from '../queries/pack.ts';
import type { Revalidation } from '../rules.ts';

/** Also wakes the job, which does not hear of every change, such as a new test report of the release. */
export const whyStale = async (store: Store, record: Revalidation): Promise<Message | false> => {
  if (!(await isStale(store, record))) return false;
  await store.jobs.setDue('revalidation', { tenant: record.tenant, id: record.no }, 0);
  return msg('revalidation.stale', { no: record.no });
};

export const withdrawIfStale = async (
  { store, client, now }: Pick<JobDeps, 'store' | 'client' | 'now'>,
  record: Revalidation,
): Promise<void> => {
  const no = record.editions.at(-1)?.approval;
  const approval = no === undefined ? undefined : await store.approvals.get(scopeOf(record), no);
  if (approval?.state !== 'pending' || !(await isStale(store, record))) return;
  const { zh, en } = inBoth((t) => t('ended.withdrawn'));
  await signalWithdrawal({ client, now }, approval, `${zh} / ${en}`);
};
