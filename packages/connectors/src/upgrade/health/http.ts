import type { Measurement } from '@perennial/domain/delivery/upgrade/health/rules';
import type { Probe, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { asEvidence, asParam, evidenceIn, msg } from '@perennial/messages/message';
import { shownStatuses } from '../../probe/http.ts';

/**
 * Measures the response time in ms. A host that refuses the connection or does not respond has failed. One that cannot
 * be found or reached says nothing about the system.
 */
export const httpMeasurement = (
  { expectStatus, expectText = '' }: Probe & { how: 'http' },
  { http, path, tookMs: ms, ...result }: ProbeResult,
): Measurement => {
  const detail = asParam(evidenceIn(result));
  if (!http) throw new CodedError(detail);
  const { request: name, status, missing } = http;
  if (status === undefined)
    return { ...(missing && { pass: false }), ...asEvidence(msg('health.noResponse', { name, detail })) };
  const evidence = msg('health.http', { name, status, ms });
  if (missing === 'status')
    return {
      pass: false,
      ...asEvidence(msg('health.expectedStatus', { evidence, status: shownStatuses(expectStatus) })),
    };
  if (missing === 'text')
    return {
      pass: false,
      ...asEvidence(msg('health.missingText', { evidence, text: expectText })),
    };
  return { pass: true, value: String(ms), ...(path && { path }), ...asEvidence(evidence) };
};
