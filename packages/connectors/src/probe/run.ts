import type { Probe, ProbeResult } from '@perennial/domain/probe/rules';
import { reasonOf } from '../errors.ts';
import { evidenceOf } from '../evidence.ts';
import type { Waiting } from '../upgrade/ports.ts';
import { probeHttp, probePrometheus, probeSocket } from './network.ts';
import { type Finding, numberIn, type ProbeSite } from './port.ts';
import { probeSql } from './sql.ts';

export type ProbeOptions = Partial<Waiting> & {
  inputs?: readonly string[] | undefined;
  /** Reuses a database session, and keeps it for a while. Not for monitors, which must see that connecting works. */
  keepSession?: boolean;
};

/** Network errors, TLS errors, and a database that is shutting down, overloaded or too slow. */
const outageCode =
  /^(?:E(?:CONN\w+|TIMEDOUT|HOST\w+|NET\w+|PIPE|PROTO|NOTFOUND|AI_AGAIN)|ERR_(?:SSL|TLS)_\w+|HPE_\w+|CERT_HAS_EXPIRED|08\w{3}|5[378]\w{3}|PROTOCOL_CONNECTION_LOST|ER_(?:CON_COUNT_ERROR|SERVER_SHUTDOWN|QUERY_TIMEOUT|STATEMENT_TIMEOUT))$/;

const isOutage = (error: unknown): boolean => {
  if (!(error instanceof Error)) return false;
  if (error.name === 'TimeoutError' || error.message.startsWith('Connection terminated')) return true;
  // MariaDB's statement timeout, which mysql2 has no code for.
  if ('errno' in error && error.errno === 1969) return true;
  return ('code' in error && outageCode.test(String(error.code))) || isOutage(error.cause);
};

const runScript = async (
  { script, timeoutMs }: Probe & { how: 'command' },
  site: ProbeSite,
  options: ProbeOptions,
): Promise<Finding> => {
  const { inputs = [], signal = new AbortController().signal, beat } = options;
  const env = Object.fromEntries(inputs.map((input, i) => [`PERENNIAL_INPUT_${i + 1}`, input]));
  const { exitCode, output } = await site.ask(
    { script, env, timeoutMs, planHash: '' },
    { signal, ...(beat && { beat }) },
  );
  const evidence = evidenceOf(`The script exited with ${exitCode}`, output.slice(-1_500));
  return {
    outcome: exitCode === 0 ? 'ok' : 'failed',
    ...numberIn(output.trimEnd().split('\n').at(-1)),
    output,
    evidence,
  };
};

const find = (probe: Probe, site: ProbeSite, options: ProbeOptions): Promise<Finding> => {
  switch (probe.how) {
    case 'http':
      return probeHttp(probe, site);
    case 'tcp':
    case 'certificate':
      return probeSocket(probe, site);
    case 'promql':
      return probePrometheus(probe, site);
    case 'sql':
      return probeSql(probe, site, options.inputs ?? [], options.keepSession);
    case 'command':
      return runScript(probe, site, options);
  }
};

export const refusal = (evidence: string): ProbeResult => ({
  at: Date.now(),
  tookMs: 0,
  outcome: 'refused',
  evidence: evidenceOf(evidence),
});

/** Runs a probe from this process. Rejects only if `signal` aborts. */
export const runProbe = async (
  probe: Probe,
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
      evidence: evidenceOf(reasonOf(error)),
    };
  });
  return { at, tookMs: Math.round(performance.now() - began), ...finding };
};
