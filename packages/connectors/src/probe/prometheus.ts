import type { Measurement } from '@perennial/domain/upgrade/health/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import { fieldOf, readJson } from './json.ts';
import type { ProbeSite } from './port.ts';

/** An instant query. Only one finite number is a measurement: no series, several, or NaN are none. */
export const queryPrometheus = async (
  query: string,
  { prometheus: base, prometheusAuth: auth, allow, prometheusSecret: secret }: ProbeSite,
  timeoutMs?: number,
): Promise<Measurement> => {
  if (base === undefined) throw new Error('the site names no Prometheus');
  const url = new URL(`${base.replace(/\/$/, '')}/api/v1/query`);
  url.searchParams.set('query', query);
  const data = fieldOf(await readJson(url, { allow, secret, auth, timeoutMs }), 'data');
  const result = fieldOf(data, 'result');
  if (!Array.isArray(result)) throw new Error('Prometheus answered no result');
  const samples: unknown[] =
    fieldOf(data, 'resultType') === 'scalar' ? [result] : result.map((series) => fieldOf(series, 'value'));
  if (samples.length !== 1)
    return {
      ...asEvidence(msg('health.series', { count: samples.length })),
    };
  const [sample] = samples;
  const value: unknown = Array.isArray(sample) ? sample[1] : undefined;
  return typeof value === 'string' && Number.isFinite(Number(value))
    ? { value, ...asEvidence(msg('health.prometheus', { value })) }
    : asEvidence(msg('health.prometheus', { value: String(value) }));
};
