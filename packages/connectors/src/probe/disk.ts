/** The disks of a site agent's own machine. Needs no shell, so it also works on Windows. */
import { statfs } from 'node:fs/promises';
import { resolve } from 'node:path';
import { type Collected, collectorLimits } from '@perennial/domain/prevention/collector/rules';
import type { Probe } from '@perennial/domain/prevention/probe/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg, type Text } from '@perennial/messages/message';
import { reasonOf } from '../errors.ts';
import { codedEvidence } from '../evidence.ts';
import { errorCodeOf } from './outage.ts';
import type { Finding, ProbeSite } from './port.ts';

/** In bytes. As in `df`, blocks that are reserved for root count as neither used nor free. */
type DiskUsage = { used: number; free: number; percent: number; text: Text };

export const diskUsage = async (path: string, timeoutMs: number): Promise<DiskUsage> => {
  // A network share can hang, and statfs takes no signal.
  const late = Promise.withResolvers<never>();
  const timer = setTimeout(
    () => late.reject(new CodedError(msg('probe.timeout', { ms: timeoutMs }))),
    timeoutMs,
  );
  try {
    const { bsize, blocks, bfree, bavail } = await Promise.race([statfs(path), late.promise]);
    const [used, free] = [(blocks - bfree) * bsize, bavail * bsize];
    if (used + free === 0) throw new CodedError(msg('probe.noDisk', { path }));
    const percent = Math.ceil((1_000 * used) / (used + free)) / 10;
    return {
      used,
      free,
      percent,
      text: msg('probe.disk', { path, percent, free: (free / 2 ** 30).toFixed(1) }),
    };
  } catch (error) {
    throw errorCodeOf(error) === 'ENOENT' ? new CodedError(msg('probe.noDisk', { path })) : error;
  } finally {
    clearTimeout(timer);
  }
};

/** The value is the percentage in use. `output` is a capacity sample: used and total bytes. */
export const probeDisk = async (
  { path, timeoutMs }: Probe & { how: 'disk' },
  { localFolder }: ProbeSite,
): Promise<Finding> => {
  if (localFolder === undefined) throw new CodedError(msg('probe.diskNeedsAgent'));
  const { used, free, percent, text } = await diskUsage(path, timeoutMs);
  return { outcome: 'ok', value: percent, output: `${used} ${used + free}`, ...codedEvidence(text) };
};

export const collectLocalDisk = async (folder: string, paths: readonly string[]): Promise<Collected> => {
  const folders = paths.map((path) => resolve(folder, path));
  const all = await Promise.allSettled(folders.map((path) => diskUsage(path, collectorLimits.timeoutMs)));
  return {
    anomalies: all.flatMap((one, i) =>
      one.status === 'fulfilled' && one.value.percent >= collectorLimits.diskPercent
        ? { kind: 'disk' as const, count: Math.ceil(one.value.percent), detail: folders[i] }
        : [],
    ),
    output: all
      .map((one) => (one.status === 'fulfilled' ? one.value.text.message : reasonOf(one.reason)))
      .join('\n'),
    ...(all.some(({ status }) => status === 'rejected') && { gap: 'failed' }),
  };
};
