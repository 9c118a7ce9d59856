import type { AnyProbe, Probe, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { asText, msg, type Text } from '@perennial/messages/message';
import { causeOf } from '../errors.ts';
import { codedEvidence } from '../evidence.ts';
import type { Waiting } from '../upgrade/ports.ts';
import { runCollector } from './collector/run.ts';
import { probeDisk } from './disk.ts';
import { probeHttp } from './http.ts';
import { probeSocket } from './network.ts';
import { isOutage } from './outage.ts';
import { type Finding, numberIn, type ProbeSite } from './port.ts';
import { probePrometheus } from './prometheus.ts';
import { probeSql, type SqlOptions } from './sql.ts';

export type ProbeOptions = Partial<Waiting> & SqlOptions;

const runScript = async (
  { script, timeoutMs }: Probe & { how: 'command' },
  site: ProbeSite,
  options: ProbeOptions,
): Promise<Finding> => {
  const { inputs = [], signal = new AbortController().signal, beat } = options;
  if (!site.ask) throw new Error('This site has no shell to run a script in');
  const env = Object.fromEntries(inputs.map((input, i) => [`PERENNIAL_INPUT_${i + 1}`, input]));
  const { exitCode, output } = await site.ask(
    { script, env, timeoutMs, planHash: '' },
    { signal, ...(beat && { beat }) },
  );
  const evidence = codedEvidence(msg('probe.script', { code: exitCode }), output.slice(-1_500));
  return {
    outcome: exitCode === 0 ? 'ok' : 'failed',
    ...numberIn(output.trimEnd().split('\n').at(-1)),
    output,
    ...evidence,
  };
};

const find = (probe: AnyProbe, site: ProbeSite, options: ProbeOptions): Promise<Finding> => {
  switch (probe.how) {
    case 'http':
      return probeHttp(probe, site);
    case 'tcp':
    case 'certificate':
      return probeSocket(probe, site);
    case 'promql':
      return probePrometheus(probe, site);
    case 'sql':
      return probeSql(probe, site, options);
    case 'disk':
      return probeDisk(probe, site);
    case 'collector':
      return runCollector(probe, site, options.inputs, options.signal);
    case 'command':
      return runScript(probe, site, options);
  }
};

export const refusal = (why: Text | string): ProbeResult => ({
  at: Date.now(),
  tookMs: 0,
  outcome: 'refused',
  ...codedEvidence(asText(why)),
});

/** Runs a probe from this process. Rejects only if `signal` aborts. */
export const runProbe = async (
  probe: AnyProbe,
  site: ProbeSite,
  options: ProbeOptions = {},
): Promise<ProbeResult> => {
  const [at, began] = [Date.now(), performance.now()];
  const finding = await find(probe, site, options).catch((error: unknown): Finding => {
    options.signal?.throwIfAborted();
    // An unreachable Prometheus, or a shell that cannot be opened, is not an outage of what it watches.
    const isDirect = probe.how !== 'promql' && probe.how !== 'command';
    return {
      outcome: isDirect && isOutage(error) ? 'failed' : 'refused',
      ...codedEvidence(causeOf(error)),
    };
  });
  return { at, tookMs: Math.round(performance.now() - began), ...finding };
};
