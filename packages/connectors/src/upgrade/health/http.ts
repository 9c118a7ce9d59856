import type { Measurement } from '@perennial/domain/upgrade/health/rules';
import type { Probe } from '@perennial/domain/upgrade/plan/rules';
import { english } from '@perennial/messages/message';
import { reasonOf } from '../../errors.ts';
import { callSite } from '../../http/call.ts';
import { shownUrl, targetUrl } from '../../http/target.ts';
import type { ProbedSite } from './site.ts';

type HttpProbe = Extract<Probe, { kind: 'http' }>;

const timeoutMs = 10_000;

const codeOf = (error: unknown): unknown =>
  error instanceof AggregateError
    ? codeOf(error.errors[0])
    : error instanceof Error && 'code' in error
      ? error.code
      : undefined;

/**
 * Measures the ms to the whole answer. Where nobody listens, or who listens does not answer, users have no system either: it
 * failed. A host that is not found or not reached says nothing about the system.
 */
export const measureHttp = async (
  { path, expectStatus = 200, expectText }: HttpProbe,
  site: ProbedSite,
): Promise<Measurement> => {
  const url = targetUrl(`site:${path}`, site);
  const name = `GET ${shownUrl(url)}`;
  const from = performance.now();
  let connected = false;
  try {
    const { status, body } = await callSite(url, {
      method: 'GET',
      headers: { 'user-agent': 'perennial-check/1' },
      timeoutMs,
      allow: site.deps.allow,
      onConnected: () => {
        connected = true;
      },
    });
    const ms = Math.round(performance.now() - from);
    const seen = english('health.http', { name, status, ms });
    if (status !== expectStatus)
      return {
        pass: false,
        evidence: english('health.expectedStatus', { evidence: seen, status: expectStatus }),
      };
    if (expectText !== undefined && !body.includes(expectText))
      return { pass: false, evidence: english('health.missingText', { evidence: seen, text: expectText }) };
    return { pass: true, value: String(ms), evidence: seen };
  } catch (error) {
    const evidence = english('health.noResponse', { name, detail: reasonOf(error) });
    return connected || codeOf(error) === 'ECONNREFUSED' ? { pass: false, evidence } : { evidence };
  }
};
