import type { Job } from '@perennial/domain/platform/background/rules';
import { proxyActivities } from '@temporalio/workflow';
import type { JobStep } from '../../platform/background/contract.ts';
import { activityOptions } from '../../platform/background/options.ts';

export async function securityReview(job: Job): Promise<void> {
  const options = {
    ...activityOptions('Run the read-only checks and list the accounts'),
    startToCloseTimeout: '2h',
  } as const;
  await proxyActivities<{ runSecurityReview: JobStep }>(options).runSecurityReview(job);
}

/** Few attempts: the next scheduled run tries again. */
export const protection = (): Promise<void> =>
  proxyActivities<{ sweepProtection: () => Promise<void> }>({
    ...activityOptions('Check backups, security reviews and patch deadlines'),
    retry: { maximumAttempts: 3 },
  }).sweepProtection();
