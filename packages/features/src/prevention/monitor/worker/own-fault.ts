/** Tells failures of the worker itself from failures of a site. */

import type { Probe } from '@perennial/domain/prevention/probe/rules';
import type { Found } from '../rules/judge.ts';

/** The worker's network counts as down once this many customers are unreachable and none has answered for this long. */
const cutOff = { customers: 5, ms: 5_000 };

/** A probe ends at its timeout, unless the process was frozen. */
const frozenAfterMs = 5_000;

/** Returns a function that turns such a failure into `refused`, and passes every other result on. */
export const ownFaultFilter = () => {
  const unreachable = new Set<string>();
  let answeredAt = 0;
  return (customer: string, probe: Probe, found: Found): Found => {
    if (probe.how === 'command' || found.outcome === 'refused') return found;
    const refused = (why: string): Found => ({
      ...found,
      outcome: 'refused',
      evidence: `${why} ${found.evidence}`,
    });
    if (found.tookMs > probe.timeoutMs + frozenAfterMs) return refused('The worker was stalled.');
    const endedAt = found.at + found.tookMs;
    // A refused connection and an HTTP error are answers from the site.
    if (
      found.outcome === 'ok' ||
      found.value !== undefined ||
      /ECONNREFUSED| returned \d{3}/.test(found.evidence)
    ) {
      unreachable.clear();
      answeredAt = endedAt;
      return found;
    }
    unreachable.add(customer);
    const isCutOff = unreachable.size >= cutOff.customers && endedAt - answeredAt > cutOff.ms;
    return isCutOff ? refused('The worker cannot reach any customer.') : found;
  };
};
