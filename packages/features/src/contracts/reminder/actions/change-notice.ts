/** Sends a change notice to the contacts of the customer and its sites, and escalates to the account manager if nobody acknowledges it. */

import { calledOffText, changeNoticeText, silenceText } from '@perennial/compose/change-notice';
import type { ChangeNotice } from '@perennial/domain/contracts/change-notice/rules';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import {
  accountManagers,
  changeRecipients,
  staffOrLeads,
} from '@perennial/store/platform/notification/recipients';
import type { ReminderDeps } from './deps.ts';

type Deps = ReminderDeps & { consoleUrl: string };
type Writing = { deps: Deps; scope: Scope; notice: ChangeNotice; now: number };

const toContacts = async (
  { deps, scope, notice, now }: Writing,
  what: 'told' | 'called-off',
): Promise<Delivery[]> => {
  const { registers } = deps.store;
  const { tenant, no, customer } = notice;
  const ids = notice.calledOff?.sites ?? notice.sites;
  const [row, ...sites] = await Promise.all([
    registers.get(scope, 'customers', customer),
    ...ids.map((id) => registers.get(scope, 'sites', id)),
  ]);
  if (!row) return [];
  const timeZone = sites[0]?.timeZone ?? defaultTimeZone;
  const named = { ...notice, sites: ids.map((id, i) => sites[i]?.name ?? id) };
  const facts = { notice: named, timeZone, url: `${deps.consoleUrl}/changes?tab=notices` };
  return notify({
    id: `notice/${tenant}/${no}/${what}`,
    tenant,
    customer,
    event: 'change-notice',
    about: no,
    now,
    to: await changeRecipients(deps.store, scope, row, sites),
    text: ({ locale }) => (what === 'told' ? changeNoticeText : calledOffText)(facts, locale),
  });
};

const toManager = async ({ deps, scope, notice, now }: Writing): Promise<Delivery[]> => {
  const { tenant, no, customer, sites } = notice;
  const { name = customer } = (await deps.store.registers.get(scope, 'customers', customer)) ?? {};
  return notify({
    id: `notice/${tenant}/${no}/silent`,
    tenant,
    customer,
    event: 'reminder',
    about: no,
    now,
    to: await staffOrLeads(deps.store, scope, await accountManagers(deps.store, scope, sites)),
    text: ({ locale, timeZone }) => silenceText({ notice: { ...notice, customer: name }, timeZone }, locale),
  });
};

const writeNotice = async (deps: Deps, notice: ChangeNotice): Promise<void> => {
  const scope: Scope = { tenant: notice.tenant, actor: systemActor, requestId: notice.no };
  const writing = { deps, scope, notice, now: deps.now() };
  if (notice.calledOff)
    await deps.store.changeNotices.write(notice, 'called-off', await toContacts(writing, 'called-off'));
  else if (notice.told) await deps.store.changeNotices.write(notice, 'escalated', await toManager(writing));
  else await deps.store.changeNotices.write(notice, 'told', await toContacts(writing, 'told'));
};

const retryMs = 60_000;

/** Ends when nothing is due. The relay starts the job again when the acknowledgement is overdue. */
export const sendChangeNotice = async (deps: Deps, { tenant, id: no }: Job): Promise<JobProgress> => {
  const { store, now, logger } = deps;
  const notice = await store.changeNotices.due(tenant, no, now());
  if (!notice) return jobDone;
  try {
    await writeNotice(deps, notice);
    return jobDone;
  } catch (e) {
    const error = e instanceof Error ? e.message : String(e);
    logger.warn({ notice: no, error }, 'failed to queue the change notice; will retry');
    await store.changeNotices.failed(notice, error, now() + retryMs);
    return { status: "Failed and will be retried; the worker's log shows the error", waitMs: retryMs };
  }
};
