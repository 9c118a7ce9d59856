/**
 * One workflow for each contract year. Its state is in the store, so a new run continues where a lost one ended. One
 * timer serves every reminder, due date and escalation; a signal says that the plan or the evidence has changed.
 */
import { type Job, wakeSignal } from '@perennial/domain/platform/background/rules';
import {
  condition,
  continueAsNew,
  defineSignal,
  proxyActivities,
  setCurrentDetails,
  setHandler,
  upsertSearchAttributes,
  workflowInfo,
} from '@temporalio/workflow';
import { activityOptions } from '../../platform/background/options.ts';
import type { YearActivities } from './contract.ts';

const wake = defineSignal(wakeSignal);

/** Leaves room below 1,000 for the events of the step that follows. */
const maxEvents = 900;

export async function contractYear(job: Job): Promise<void> {
  const { advanceContractYear } = proxyActivities<YearActivities>(
    activityOptions('Match evidence to obligations, and send what is due'),
  );
  let woken = false;
  setHandler(wake, () => {
    woken = true;
  });
  let indexed = '';
  for (;;) {
    woken = false;
    const progress = await advanceContractYear(job, Date.now());
    if (!progress) return;
    const { customer, phase, details, owner, wait } = progress;
    setCurrentDetails(details);
    const attributes = {
      Customer: [customer],
      Phase: [phase],
      Assignee: owner ? [owner] : [],
      NextDeadline: wait ? [new Date(wait.until)] : [],
    };
    if (JSON.stringify(attributes) !== indexed) upsertSearchAttributes(attributes);
    indexed = JSON.stringify(attributes);
    if (!wait) return;
    await condition(() => woken, wait.ms, { summary: wait.summary });
    const { historyLength, continueAsNewSuggested } = workflowInfo();
    if (historyLength > maxEvents || continueAsNewSuggested) await continueAsNew(job);
  }
}

/** Few attempts: the next scheduled run tries again. */
const scheduled = (summary: string) =>
  proxyActivities<YearActivities>({ ...activityOptions(summary), retry: { maximumAttempts: 3 } });

export const contractYears = (): Promise<void> =>
  scheduled('Open new contract years, and look for new evidence').sweepContractYears();

export const problems = (): Promise<void> =>
  scheduled('Propose problems, and check whether incidents have stopped').sweepProblems();
