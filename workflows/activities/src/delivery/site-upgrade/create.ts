import type {
  Bounded,
  SiteAnswer,
  SiteStepActivities,
} from '@perennial/definitions/delivery/site-upgrade/activities';
import type { notPassed } from '@perennial/definitions/delivery/site-upgrade/contract';
import { ApplicationFailure } from '@temporalio/activity';
import { countLoss } from './count-loss.ts';
import { deliverArtefacts } from './deliver.ts';
import type { SiteDeps } from './deps.ts';
import { holdWriters, releaseWriters } from './hold-writers.ts';
import { preflight } from './preflight.ts';
import { runStep } from './run-step.ts';
import { saveCopy } from './save-copy.ts';
import { compareData, measureInvariants, verifySite, watchSite } from './verify.ts';

const failureType: typeof notPassed = 'notPassed';

const failingVisibly =
  <Input extends Bounded, Answer extends SiteAnswer>(activity: (of: Input) => Promise<Answer>) =>
  async (of: Input): Promise<Answer> => {
    const answer = await activity(of);
    const open = answer.results.filter(({ verdict }) => verdict !== 'passed');
    if (open.length === 0 || !of.failsVisibly) return answer;
    // The message is logged, so the evidence stays in the details.
    const message = open
      .slice(0, 10)
      .map(({ id, verdict }) => `${id}: ${verdict}`)
      .join(', ');
    throw ApplicationFailure.nonRetryable(message, failureType, answer);
  };

export const siteSteps = (deps: SiteDeps): SiteStepActivities => ({
  deliverArtefacts: failingVisibly(deliverArtefacts(deps)),
  preflight: failingVisibly(preflight(deps)),
  runStep: failingVisibly(runStep(deps)),
  measureInvariants: failingVisibly(measureInvariants(deps)),
  compareData: failingVisibly(compareData(deps)),
  countLoss: failingVisibly(countLoss(deps)),
  holdWriters: failingVisibly(holdWriters(deps)),
  releaseWriters: failingVisibly(releaseWriters(deps)),
  saveCopy: failingVisibly(saveCopy(deps)),
  verifySite: failingVisibly(verifySite(deps)),
  watchSite: failingVisibly(watchSite(deps)),
});
