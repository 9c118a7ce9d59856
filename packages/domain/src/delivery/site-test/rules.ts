/** The result of trying, without changing anything, what Perennial needs at a site. */
import type { Coded } from '@perennial/messages/plain';

/** `warning`: it works, but what it found needs attention, or nothing depends on it. */
export const testOutcomes = ['passed', 'warning', 'failed', 'notTried'] as const;
export const testStates = ['passed', 'incomplete', 'failed'] as const;

export type TestResult = Coded<'evidence'> & { outcome: (typeof testOutcomes)[number] };
export type TestItem = TestResult & { id: string };

export type SiteTestRequest = { tenant: string; site: string };

/** A request waits for the whole test. What has not finished by then counts as not tried. */
export const siteTestMs = 45_000;

/** A test passes only if everything was tried. */
export const stateOf = (items: readonly Pick<TestItem, 'outcome'>[]): (typeof testStates)[number] => {
  if (items.some(({ outcome }) => outcome === 'failed')) return 'failed';
  return items.length === 0 || items.some(({ outcome }) => outcome === 'notTried') ? 'incomplete' : 'passed';
};

/** An agent polls every 8 seconds. */
export const agentSilentMs = 45_000;
