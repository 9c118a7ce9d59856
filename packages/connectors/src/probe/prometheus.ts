import type { Probe } from '@perennial/domain/prevention/probe/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import { fieldOf, readJson } from './json.ts';
import { type Finding, numberIn, type ProbeSite } from './port.ts';

/** An instant query. Anything but one finite number says nothing about the site. */
export const probePrometheus = async (
  { query, timeoutMs }: Probe & { how: 'promql' },
  { prometheus: base, prometheusAuth: auth, allow, prometheusSecret: secret }: ProbeSite,
): Promise<Finding> => {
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
      outcome: 'refused',
      ...asEvidence(msg('health.series', { count: samples.length })),
    };
  const [sample] = samples;
  const value = String(Array.isArray(sample) ? sample[1] : undefined);
  const number = numberIn(value);
  return {
    outcome: 'value' in number ? 'ok' : 'refused',
    ...number,
    ...asEvidence(msg('health.prometheus', { value })),
  };
};
