import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { calendarKey, writeCalendar } from '../../contracts/calendar/write.ts';
import { contractKey, newestContract, writeContract } from '../../contracts/contract/write.ts';
import { holidayKey, writeHolidays } from '../../contracts/holiday/write.ts';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import { scheduleJob } from '../job/write.ts';
import type { Amendment, NewRun, RunHead } from './port.ts';
import { itemRows } from './row.ts';

/** Whether one of the versions is there already: another change came first. */
const isOutpaced = async (
  rows: Collections,
  session: Session,
  tenant: string,
  { holidays = [], calendar, contracts }: Amendment,
): Promise<boolean> => {
  const has = async (found: Promise<object | null>): Promise<boolean> => (await found) !== null;
  for (const year of holidays)
    if (await has(rows.holidays.findOne({ _id: holidayKey(tenant, year) }, { session }))) return true;
  if (calendar) {
    const { id, version } = calendar.calendar;
    if (await has(rows.calendars.findOne({ _id: calendarKey(tenant, id, version) }, { session })))
      return true;
  }
  for (const { contract } of contracts) {
    const _id = contractKey(tenant, contract.id, contract.version);
    if (await has(rows.contracts.findOne({ _id }, { session }))) return true;
  }
  return false;
};

/** Run and items in one go, with the audit event that says how many tickets it is about. */
const writeRun = async (
  rows: Collections,
  session: Session,
  { tenant, actor, requestId }: Scope,
  { items, ...run }: NewRun,
  reason: string | undefined,
  now: number,
): Promise<void> => {
  const head: RunHead = { ...run, tenant, actor, requestId, createdAt: now };
  const { id, source, contracts, effectiveFrom } = head;
  await rows.runs.insertOne(
    {
      ...head,
      _id: tenantKey(tenant, id),
      subjects: [...new Set([source, ...contracts.map((c) => `contract/${c.id}`)])],
      state: 'queued',
      dueAt: effectiveFrom,
      attempts: 0,
      round: 0,
    },
    { session },
  );
  await scheduleJob(rows, session, 'sla-recalculation', head, effectiveFrom);
  const planned = itemRows(tenant, id, items, { round: 0, state: 'planned', at: effectiveFrom });
  if (planned.length > 0) await rows.runItems.insertMany(planned, { session });
  await appendAudit(rows, session, [
    {
      tenant,
      stream: `run/${id}`,
      at: new Date(now).toISOString(),
      actor: { id: actor.id, kind: actor.kind },
      action: 'run.planned',
      ...(reason === undefined ? {} : { reason }),
      record: { type: 'run', id, rev: 1, hash: hashOf(head) },
      changes: [
        { path: '/source', old: null, new: source },
        { path: '/tickets', old: null, new: items.length },
      ],
      cause: { requestId },
    },
  ]);
};

export const writeAmendment = async (
  { rows, now }: StoreContext,
  session: Session,
  scope: Scope,
  amendment: Amendment,
): Promise<boolean> => {
  const { holidays = [], calendar, contracts, run, reason } = amendment;
  const { tenant } = scope;
  if (await isOutpaced(rows, session, tenant, amendment)) return false;
  for (const year of holidays) {
    const why = requireReason(reason, msg('reason.holidaysChange', { set: year.set, year: year.year }));
    await writeHolidays(rows, session, scope, year, why, now());
  }
  if (calendar) await writeCalendar(rows, session, scope, { ...calendar, reason }, now());
  for (const next of contracts) {
    const old = await newestContract(rows, session, tenant, next.contract.id);
    await writeContract(rows, session, scope, { ...next, reason }, old, now());
  }
  if (run) await writeRun(rows, session, scope, run, reason, now());
  return true;
};

export const amend =
  (store: StoreContext) =>
  (scope: Scope, amendment: Amendment): Promise<boolean> =>
    store.transact((session) => writeAmendment(store, session, scope, amendment));
