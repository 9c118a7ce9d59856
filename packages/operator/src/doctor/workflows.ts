import { stallText } from '@perennial/features/customers/recovery/stall-text';
import type { Store } from '@perennial/features/store';
import { maxReported } from '@perennial/store/platform/watchdog/port';
import { type Finding, failed, ok, warning } from './finding.ts';

const maxListed = 5;
const maxIdleMs = 3 * 60_000;

/** Reports the watchdog's findings, which need no Temporal to read. */
export const checkWorkflows = async ({ watchdog, health }: Store): Promise<Finding> => {
  const stalls = await watchdog.reported();
  const [first] = stalls;
  if (first) {
    const count = stalls.length < maxReported ? stalls.length : `at least ${maxReported}`;
    const listed = stalls
      .slice(0, maxListed)
      .map(
        (stall) =>
          `${stall.id}: ${stallText(stall, 'en').problem}${stall.detail ? ` (${stall.detail})` : ''}`,
      );
    return failed(`${count} stalled: ${listed.join('; ')}`, stallText(first, 'en').remedy);
  }
  if ((await watchdog.tenants()).length === 0) return ok('no record is open');
  return (await health.idleMs('watchdog')) < maxIdleMs
    ? ok('the watchdog has found none that needs a person')
    : warning(
        'not checked, because the watchdog has not run in the last 3 minutes',
        'start intake, with WATCHDOG=on',
      );
};
