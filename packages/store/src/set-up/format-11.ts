/** The steps from any earlier format to format 11. Each can be repeated. */

import { perRecordType } from '@perennial/domain/record/layout';
import { firstDeadline } from '@perennial/domain/ticket/open';
import type { StoreContext } from '../core/context.ts';
import { dropIndexIfPresent } from '../core/indexes.ts';
import { withdrawStaffOnly } from '../credit/withdraw-staff-only.ts';
import { renewPseudonyms } from '../erasure/renew-pseudonyms.ts';
import { backfillKeyCreators } from '../key/backfill-creators.ts';
import { noticeJobs } from '../notice/row.ts';
import { completeTickets } from '../ticket/complete-records.ts';
import { listPlanSecrets } from '../upgrade/list-plan-secrets.ts';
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

export const migrateToFormat11 = async (context: StoreContext): Promise<void> => {
  await keepFormerDefaults(context);
  await withdrawStaffOnly(context);
  await listPlanSecrets(context);
  await backfillKeyCreators(context);
  await renewPseudonyms(context);
  await dropEachDatabase(context);
  await completeTickets(context);
  await completeOpenings(context);
  await dropShorterIndexes(context);
};
