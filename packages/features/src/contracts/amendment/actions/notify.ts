import { contractName } from '@perennial/compose/contract-title';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { timeText } from '@perennial/messages/format/time';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { ownersOf, staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { JobDeps } from '../../../background.ts';
import { amendmentParts } from '../../concession/actions/amendment-texts.ts';
import { amendmentMessages } from '../messages.ts';
import { type Applied, appliedAmendment } from '../queries/amendment.ts';
import { requestAcknowledgement } from './request.ts';
import { withdrawNeedless } from './withdraw.ts';

type Deps = Pick<JobDeps, 'store' | 'client' | 'now' | 'consoleUrl'>;

/** An owner may have no account, so the mail says everything. Without an owner it goes to the amendment's author, to pass on. */
const noticesOf = async (
  { store, now, consoleUrl }: Deps,
  scope: Scope,
  amendment: Applied,
): Promise<Delivery[]> => {
  const { contract, effectiveFrom, actor } = amendment;
  const { id, customer, version, timeZone } = contract;
  const owners = await ownersOf(store, scope, customer);
  const { name = customer } = (await store.registers.get(scope, 'customers', customer)) ?? {};
  return notify({
    id: `amendment/${scope.tenant}/${id}/${version}`,
    tenant: scope.tenant,
    customer,
    about: id,
    seq: version,
    event: 'reminder',
    now: now(),
    to: owners.length > 0 ? owners : await staffOrLeads(store, scope, [actor], 'contract.read'),
    text: ({ locale }) => {
      const t = amendmentMessages(locale);
      const { changes, money } = amendmentParts(amendment, locale);
      const lines = [
        owners.length === 0 && t('noOwner', { customer: name }),
        t('lead', { time: timeText(effectiveFrom, timeZone, locale) }),
        ...money,
        ...changes,
        owners.length === 0 && `${consoleUrl}/contracts/${id}`,
      ];
      return {
        subject: t('subject', { contract: contractName(contract, locale) }),
        text: lines.filter(Boolean).join('\n'),
      };
    },
  });
};

/** The job's id is `{contract}/{version}`. */
export const notifyOwner = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const { store } = deps;
  const scope = vendorOf({ tenant: job.tenant, requestId: job.id });
  const [id = '', version] = job.id.split('/');
  const amendment = await appliedAmendment(store, scope, id, Number(version));
  if (amendment.clauses.length > 0) await requestAcknowledgement(deps, scope, amendment, 'hash');
  else await store.deliveries.queue(await noticesOf(deps, scope, amendment));
  await withdrawNeedless(deps, scope, id);
  await store.jobs.finish('amendment-notice', job);
  return jobDone;
};
