/** Takes one measurement with a plan's probe. An error gives a measurement without a value, with the reason as evidence. */

import { measuredValue } from '@perennial/domain/delivery/upgrade/health/invariant';
import type { Measurement } from '@perennial/domain/delivery/upgrade/health/rules';
import { probeOfPlan } from '@perennial/domain/delivery/upgrade/plan/probe/translate';
import type { Probe } from '@perennial/domain/delivery/upgrade/plan/rules';
import { asEvidence, asParam, evidenceIn, msg, withoutCode } from '@perennial/messages/message';
import { causeOf } from '../../errors.ts';
import { codedEvidence } from '../../evidence.ts';
import { runProbe } from '../../probe/run.ts';
import { measureCommand } from './command.ts';
import { httpMeasurement } from './http.ts';
import { type Measuring, type ProbedSite, probeSiteOf } from './site.ts';
import { sqlMeasurement } from './sql.ts';
import { measureThroughAgent } from './through-agent.ts';
import { measureWebhook } from './webhook.ts';

const measureHere = async (planned: Probe, site: ProbedSite, options: Measuring): Promise<Measurement> => {
  if (planned.kind === 'webhook') return measureWebhook(planned.url, site);
  const probe = probeOfPlan(planned);
  if (probe.how === 'command') return measureCommand(probe, site, options);
  // Without `connection`, a replica must serve a health check. It could pass an invariant on the data from before.
  const isCurrent = Boolean(site.readOnlyConnection && (site.connection ?? options.whole));
  const result = await runProbe(probe, probeSiteOf(site), { ...options, anyRole: true, isCurrent });
  if (probe.how === 'http') return httpMeasurement(probe, result);
  if (probe.how === 'sql') return sqlMeasurement(result);
  return {
    ...asEvidence(evidenceIn(result)),
    ...(result.value !== undefined && { value: String(result.value) }),
  };
};

/** Rejects only if `signal` aborts. */
export const measure = async (probe: Probe, site: ProbedSite, options: Measuring): Promise<Measurement> => {
  options.signal.throwIfAborted();
  try {
    const { value, ...rest } =
      (await measureThroughAgent(probe, site, options)) ?? (await measureHere(probe, site, options));
    return {
      ...withoutCode('evidence', rest),
      ...(value !== undefined && { value: measuredValue(value) }),
      ...codedEvidence(evidenceIn(rest)),
    };
  } catch (error) {
    options.signal.throwIfAborted();
    return codedEvidence(msg('health.failed', { detail: asParam(causeOf(error)) }));
  }
};
