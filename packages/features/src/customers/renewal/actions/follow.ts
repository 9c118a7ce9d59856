/** A renewal's job: asks the owner, and creates the next contract when they confirm. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { type Decision, followGate } from '@perennial/feature-kit/gate/follow';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { JobDeps } from '../../../background.ts';
import { isOutdated, isUnconfirmed } from '../queries/next.ts';
import type { Renewal } from '../records.ts';
import { approvalOf } from '../summary.ts';
import { prepareContract } from './next-contract.ts';
import { noticesOf } from './notify.ts';
import { requestAgain } from './renew.ts';
import { showInReview } from './show-in-review.ts';
import { endRenewal, queueWithdrawal } from './withdraw.ts';

type Deps = Pick<JobDeps, 'store' | 'now' | 'consoleUrl'>;

/** A paper or an amendment wakes the job, but a next contract that is entered by hand does not. */
const recheckMs = hourMs;

const outcomeOf = ({ isApproved, signature }: Decision): Pick<Renewal, 'state' | 'signer' | 'remark'> => {
  if (!signature) return { state: 'expired' };
  const { by, at, authentication, reason } = signature;
  return isApproved
    ? { state: 'confirmed', signer: { name: by.name, at, authentication } }
    : { state: 'refused', remark: reason };
};

const finish = async (deps: Deps, scope: Scope, record: Renewal): Promise<void> => {
  const { store } = deps;
  const { no, state, onPaper, remark: reason } = record;
  const deliveries = await noticesOf(deps, scope, record);
  const agreed = state === 'confirmed' && !onPaper ? await prepareContract(deps, scope, record) : undefined;
  await store.renewals.update(
    scope,
    no,
    (old) => (old.state === 'pending' ? { record, action: state, reason, deliveries } : undefined),
    async (session) => {
      await (agreed ? agreed.write(session, record) : queueWithdrawal(store, session, record));
      await showInReview(store, session, scope, record, agreed?.file);
    },
  );
};

export const applyAnswer = (deps: Deps, scope: Scope, renewal: Renewal, decision: Decision): Promise<void> =>
  finish(deps, scope, { ...renewal, approval: decision.approval.no, ...outcomeOf(decision) });

const advance = async (deps: Deps, scope: Scope, renewal: Renewal): Promise<unknown> => {
  const { store, now } = deps;
  const { no, customer, onPaper } = renewal;
  if (await isOutdated(store, scope, renewal))
    return onPaper ? requestAgain(deps, scope, renewal) : endRenewal(store, scope, no, 'withdrawn');
  const needsOwner =
    !onPaper ||
    ((await isUnconfirmed(store, scope, renewal)) && (await ownersOf(store, scope, customer)).length > 0);
  if (!needsOwner) return finish(deps, scope, { ...renewal, state: 'entered' });
  return followGate(deps, scope, {
    approvalNo: renewal.approval,
    draft: async () => ({ ...(await approvalOf(store, scope, renewal)), openedAt: now() }),
    onRequested: async ({ no: approval }) => {
      await store.renewals.update(
        scope,
        no,
        (old) => ({ record: { ...old, approval }, action: 'confirmation-requested' }),
        async (session, record) => {
          if (record.state === 'pending') await showInReview(store, session, scope, record);
          else await queueWithdrawal(store, session, record);
        },
      );
    },
    onDecided: (decision) => applyAnswer(deps, scope, renewal, decision),
  });
};

export const followRenewal = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const scope = vendorOf({ tenant: job.tenant, requestId: job.id });
  await deps.store.jobs.setDue('renewal', job, deps.now() + recheckMs);
  const renewal = await deps.store.renewals.get(scope, job.id);
  if (renewal?.state === 'pending') await advance(deps, scope, renewal);
  return jobDone;
};
