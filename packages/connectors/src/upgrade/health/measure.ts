/** Takes one measurement with a plan's probe. An error gives a measurement without a value, with the reason as evidence. */

import { measuredValue } from '@perennial/domain/upgrade/health/invariant';
import type { Measurement } from '@perennial/domain/upgrade/health/rules';
import type { Probe } from '@perennial/domain/upgrade/plan/rules';
import { asParam, evidenceIn, msg, withoutCode } from '@perennial/messages/message';
import { causeOf } from '../../errors.ts';
import { codedEvidence } from '../../evidence.ts';
import { queryPrometheus } from '../../probe/prometheus.ts';
import { measureCommand } from './command.ts';
import { measureHttp } from './http.ts';
import { type Measuring, type ProbedSite, probeSiteOf } from './site.ts';
import { measureSql } from './sql.ts';
import { measureThroughAgent } from './through-agent.ts';
import { measureWebhook } from './webhook.ts';

const byKind = (probe: Probe, site: ProbedSite, options: Measuring): Promise<Measurement> => {
  switch (probe.kind) {
    case 'http':
      return measureHttp(probe, site);
    case 'sql':
      return measureSql(probe, site, options);
    case 'prometheus':
      return queryPrometheus(probe.query, probeSiteOf(site));
    case 'command':
      return measureCommand(probe, site, options);
    case 'webhook':
      return measureWebhook(probe.url, site);
  }
};

/** Rejects only if `signal` aborts. */
export const measure = async (probe: Probe, site: ProbedSite, options: Measuring): Promise<Measurement> => {
  options.signal.throwIfAborted();
  try {
    const { value, ...rest } =
      (await measureThroughAgent(probe, site, options)) ?? (await byKind(probe, site, options));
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
