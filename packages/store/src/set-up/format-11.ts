/** The steps from any earlier format to format 11. Each can be repeated. */

import type { StoreContext } from '../core/context.ts';
import { withdrawStaffOnly } from '../credit/withdraw-staff-only.ts';
import { renewPseudonyms } from '../erasure/renew-pseudonyms.ts';
import { backfillKeyCreators } from '../key/backfill-creators.ts';
import { completeTickets } from '../ticket/complete-records.ts';
import { listPlanSecrets } from '../upgrade/list-plan-secrets.ts';
import { dropEachDatabase } from './each-database.ts';
import { keepFormerDefaults } from './former-defaults.ts';

export const migrateToFormat11 = async (context: StoreContext): Promise<void> => {
  await keepFormerDefaults(context);
  await withdrawStaffOnly(context);
  await listPlanSecrets(context);
  await backfillKeyCreators(context);
  await renewPseudonyms(context);
  await dropEachDatabase(context);
  await completeTickets(context);
};
