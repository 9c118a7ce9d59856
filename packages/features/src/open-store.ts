import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { guarded } from '@perennial/store/core/outage';
import { openPlatformStore, type StoreOptions } from '@perennial/store/open';
import { customerLog } from '@perennial/store/platform/audit/customer-log';
import { upgradeAccounts } from './billing/statement/actions/upgrade-accounts.ts';
import { ledgerRepository } from './billing/statement/queries/ledgers.ts';
import { accounts } from './billing/statement/queries/read.ts';
import { annualReports } from './customers/annual-review/queries/repository.ts';
import { yearReads } from './customers/contract-year/queries/reads.ts';
import { reportStanding } from './customers/correction/queries/standing.ts';
import { inboxMarks } from './customers/inbox/queries/marks.ts';
import { inboxReads } from './customers/inbox/queries/reads.ts';
import { writeCustomers } from './customers/register/workbook/write.ts';
import { addContract } from './customers/renewal/queries/add-contract.ts';
import { deliveredWork } from './platform/evidence/collect.ts';
import { preventionFigures } from './platform/evidence/prevention.ts';
import { lookupReads } from './platform/lookup/queries/reads.ts';
import { retentionRepository } from './platform/retention/queries/repository.ts';
import { drillRuns } from './prevention/drill/queries/runs.ts';
import { monitorRepository } from './prevention/monitor/queries/repository.ts';
import { outageRepository } from './prevention/monitor/queries/reviews.ts';
import { problemReads } from './prevention/problem/queries/reads.ts';
import { reviewRuns } from './prevention/security-review/queries/runs.ts';
import { drawForRegulation } from './quality/regulation/queries/draw.ts';
import { changeRequirements } from './quality/requirement/queries/transaction.ts';
import { recordTypes } from './record-types.ts';
import type { Store } from './store.ts';

/** Connects at the first call. A connection string that cannot be parsed throws at once. */
export const openStore = (options: StoreOptions): Store => {
  const { platform, records, context, contents, meter, contractOf } = openPlatformStore(options, {
    recordTypes,
    prevention: (...of) => preventionFigures(store, ...of),
    deliveredWork: (scope, contract, period): Promise<Evidence[]> =>
      deliveredWork({ store, scope, contract, ...period, asOf: context.now() }),
  });
  const store: Store = {
    ...platform,
    ...records,
    ensureIndexes: () => platform.ensureIndexes().then(() => upgradeAccounts(store, context.now)),
    checkSetUp: () => platform.checkSetUp().then(() => upgradeAccounts(store, context.now)),
    yearReads: guarded(yearReads(context)),
    inboxReads: guarded(inboxReads(context)),
    inboxMarks: guarded(inboxMarks(context)),
    lookupReads: guarded(lookupReads(context)),
    accounts: guarded(accounts(() => store, context.now)),
    ledgers: guarded(ledgerRepository(context)),
    customerLog: guarded(customerLog(context)),
    annualReports: guarded(annualReports(context, () => store)),
    problemReads: guarded(problemReads(context)),
    ...guarded({ drawForRegulation: drawForRegulation(context, meter) }),
    ...guarded({ writeCustomers: writeCustomers(context, records) }),
    ...guarded({ changeRequirements: changeRequirements(context, records) }),
    addContract: addContract(context),
    reportStanding: (...of) => reportStanding(store, ...of),
    drillRuns: guarded(drillRuns(context, records.drills, meter)),
    reviewRuns: guarded(reviewRuns(context, records.securityReviews, meter)),
    monitors: guarded(monitorRepository(context, contractOf)),
    retention: guarded(retentionRepository(context, contents)),
    outages: guarded(outageRepository(context)),
  };
  return store;
};
