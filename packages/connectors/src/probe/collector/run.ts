import {
  type Collected,
  type CollectorProbe,
  collectorLimits as limits,
} from '@perennial/domain/prevention/collector/rules';
import { collectorContext } from '@perennial/domain/prevention/collector/schema';
import { withoutControls } from '@perennial/domain/text/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { programOf } from '../../upgrade/journal/program.ts';
import { redactor } from '../../upgrade/redact.ts';
import { collectLocalDisk } from '../disk.ts';
import type { Finding, ProbeSite } from '../port.ts';
import { collectSessions } from './database.ts';
import { collectDisk, collectVersion, type Host } from './host.ts';
import { collectLog } from './log.ts';

/** The exit code of `steps.sh`. */
const timedOut = 124;

/** Not by `ask`, which keeps 4,000 characters and would mask a log before it is decoded. */
const onHost = async (
  site: ProbeSite,
  signal: AbortSignal,
  work: (host: Host) => Promise<Collected>,
): Promise<Collected> => {
  const target = await site.openTarget?.();
  if (!target?.journal) throw new Error('This site has no shell to run a script in');
  const { shell, folder, env, secrets } = target.journal;
  let isLate = false;
  const run: Host['run'] = async (script, more) => {
    const call = ['ask', String(limits.timeoutMs / 1_000), script];
    const answer = await shell.run(programOf({ folder, env: { ...env, ...more } }, call), { signal });
    if (answer.stdout.startsWith('perennial broken ')) throw new Error(`Cannot use the folder ${folder}`);
    isLate = answer.exitCode === timedOut;
    return answer;
  };
  const redact = redactor([...secrets, ...(site.secrets ?? []), env.DATABASE_URL ?? '']);
  const found = await work({ run, redact }).finally(target.close);
  return isLate ? { ...found, gap: 'timeout' } : found;
};

const collect = (
  probe: CollectorProbe,
  site: ProbeSite,
  inputs: readonly string[],
  signal: AbortSignal,
): Promise<Collected> => {
  const context = collectorContext.parse(JSON.parse(inputs.join('') || '{}'));
  if (process.platform === 'win32' && site.localFolder !== undefined && !('databases' in probe)) {
    if (probe.kind === 'disk') return collectLocalDisk(site.localFolder, probe.paths);
    throw new CodedError(msg('site.windowsScripts'));
  }
  switch (probe.kind) {
    case 'blocking':
    case 'slow':
      return collectSessions(probe, site, context, signal);
    case 'log':
      return onHost(site, signal, (host) => collectLog(host, probe.path, context.utcOffsetMs));
    case 'disk':
      return onHost(site, signal, (host) => collectDisk(host, probe.paths));
    case 'version':
      return onHost(site, signal, (host) => collectVersion(host, probe.script, context));
  }
};

const clip = (text: string | undefined, length: number): string | undefined =>
  text && withoutControls(text).slice(0, length).toWellFormed();

/** `inputs` are the pieces of a `CollectorContext` in JSON. */
export const runCollector = async (
  probe: CollectorProbe,
  site: ProbeSite,
  inputs: readonly string[] = [],
  signal: AbortSignal = new AbortController().signal,
): Promise<Finding> => {
  const { anomalies, gap, output } = await collect(probe, site, inputs, signal);
  const collected = {
    anomalies: anomalies
      .slice(0, limits.anomalies)
      .map((one) => ({ ...one, detail: clip(one.detail, limits.detailLength) })),
    gap,
    output: clip(output, limits.outputLength),
  };
  return { outcome: 'ok', evidence: '', collected };
};
