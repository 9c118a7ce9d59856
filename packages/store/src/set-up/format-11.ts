/** The steps from any earlier format to format 11. Each can be repeated. */

import { firstDeadline } from '@perennial/domain/desk/ticket/open';
import { idleMs } from '@perennial/domain/platform/people/sign-in';
import { perRecordType } from '@perennial/domain/platform/record/layout';
import { withdrawStaffOnly } from '../contracts/credit/withdraw-staff-only.ts';
import type { StoreContext } from '../core/context.ts';
import { dropIndexIfPresent } from '../core/indexes.ts';
import { listPlanSecrets } from '../delivery/upgrade/list-plan-secrets.ts';
import { completeTickets } from '../desk/ticket/complete-records.ts';
import { markErasuresByText, renewPseudonyms } from '../platform/erasure/format-11.ts';
import { backfillKeyCreators } from '../platform/key/backfill-creators.ts';
import { noticeJobs } from '../platform/notice/row.ts';
import { dropEachDatabase } from './each-database.ts';
import { keepFormerDefaults } from './former-defaults.ts';

/** A receipt names the first deadline, which the earliest releases left out of an opening's event. */
const completeOpenings = async ({ rows }: StoreContext): Promise<void> => {
  const notices = noticeJobs(rows);
  const incomplete = {
    'kind': 'notice',
    'event.kind': 'opened',
    'event.data.dueAt': { $exists: false },
  } as const;
  for await (const { _id, event, record } of notices.find(incomplete))
    await notices.updateOne(
      { _id },
      { $set: { 'event.data': { ...firstDeadline(record.clocks), ...event.data } } },
    );
};

/** Each record type's index by customer has gained the sort key, and that of the searched articles their tickets. */
const dropShorterIndexes = async ({ rows }: StoreContext): Promise<void> => {
  await dropIndexIfPresent(rows.searchArticles, 'tenant_1');
  const dropped = perRecordType(async (type, collection) => {
    const name = `tenant_1_${type.name}.${type.customerPath ?? 'customer'}_1`;
    await dropIndexIfPresent(rows[collection], name);
  });
  await Promise.all(Object.values(dropped));
};

/** Every session gets an idle timeout, and a recovery link the same kind of key as any other link. */
const completeSignIns = async ({ rows, transact }: StoreContext): Promise<void> => {
  await rows.sessions.updateMany({ idleMs: { $exists: false } }, { $set: { idleMs } });
  const prefix = /^recovery\//;
  for await (const { _id } of rows.links.find({ _id: prefix }))
    await transact(async (session) => {
      const link = await rows.links.findOneAndDelete({ _id }, { session });
      if (link) await rows.links.insertOne({ ...link, _id: _id.replace(prefix, '') }, { session });
    });
};

export const migrateToFormat11 = async (context: StoreContext): Promise<void> => {
  await keepFormerDefaults(context);
  await withdrawStaffOnly(context);
  await listPlanSecrets(context);
  await backfillKeyCreators(context);
  await markErasuresByText(context);
  await renewPseudonyms(context);
  await dropEachDatabase(context);
  await completeTickets(context);
  await completeOpenings(context);
  await completeSignIns(context);
  await dropShorterIndexes(context);
};
