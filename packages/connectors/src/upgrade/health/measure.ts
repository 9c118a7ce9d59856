/** One look at a site by each kind of probe. Whatever goes wrong on the way is no measurement, and its reason the evidence. */
import { createHash } from 'node:crypto';
import type { Measurement } from '@perennial/domain/upgrade/health/rules';
import type { Probe } from '@perennial/domain/upgrade/plan/rules';
import { english } from '@perennial/messages/message';
import { reasonOf } from '../../errors.ts';
import { evidenceOf } from '../../evidence.ts';
import { firstValue, shownValue } from '../../sql/first-value.ts';
import type { Waiting } from '../ports.ts';
import { measureHttp } from './http.ts';
import { measurePrometheus } from './prometheus.ts';
import type { ProbedSite } from './site.ts';
import { measureWebhook } from './webhook.ts';

const slowMs = 60_000;
const longest = 200;

const measureSql = async (query: string, site: ProbedSite): Promise<Measurement> => {
  const value = await firstValue({ query, timeoutMs: slowMs }, site, site.deps);
  const evidence = english('health.query', { value: shownValue(value) });
  return typeof value === 'string' ? { value, evidence } : { evidence };
};

const measureCommand = async (
  { run: script, timeoutMs = slowMs }: Extract<Probe, { kind: 'command' }>,
  { target, planHash, env }: ProbedSite,
  waiting: Waiting,
): Promise<Measurement> => {
  const { exitCode, output } = await target.ask({ script, planHash, env, timeoutMs }, waiting);
  const value = output.trim();
  return exitCode === 0
    ? { value, evidence: english('health.printed', { value }) }
    : { evidence: evidenceOf(english('health.exitCode', { code: exitCode }), output) };
};

const byKind = (probe: Probe, site: ProbedSite, waiting: Waiting): Promise<Measurement> => {
  switch (probe.kind) {
    case 'http':
      return measureHttp(probe, site);
    case 'sql':
      return measureSql(probe.query, site);
    case 'prometheus':
      return measurePrometheus(probe.query, site);
    case 'command':
      return measureCommand(probe, site, waiting);
    case 'webhook':
      return measureWebhook(probe.url, site);
  }
};

/** A value that is too long to be carried along stands for itself by its hash. */
const short = ({ value, evidence, ...rest }: Measurement): Measurement => ({
  ...rest,
  ...(value === undefined
    ? {}
    : {
        value: value.length <= longest ? value : `sha256:${createHash('sha256').update(value).digest('hex')}`,
      }),
  evidence: evidenceOf(evidence),
});

/** Rejects only when the waiting was ended. */
export const measure = async (probe: Probe, site: ProbedSite, waiting: Waiting): Promise<Measurement> => {
  waiting.signal.throwIfAborted();
  try {
    return short(await byKind(probe, site, waiting));
  } catch (error) {
    waiting.signal.throwIfAborted();
    return { evidence: evidenceOf(english('health.failed', { detail: reasonOf(error) })) };
  }
};
