import type { UpgradeStepActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { checkStaging } from './check-staging.ts';
import { giveNotice } from './give-notice.ts';
import { judgeRehearsal } from './judge-rehearsal.ts';
import { planSites } from './plan-sites.ts';
import { removeScratch, type ScratchDeps } from './remove-scratch.ts';
import { reviewUpgrade } from './review.ts';

export const upgradeSteps = (deps: ScratchDeps): UpgradeStepActivities => ({
  planSites: planSites(deps),
  judgeRehearsal: judgeRehearsal(deps),
  removeScratch: removeScratch(deps),
  giveNotice: giveNotice(deps),
  checkStaging: checkStaging(deps),
  reviewUpgrade: reviewUpgrade(deps),
});
