/** The collectors of a site's disks and version, and the shell that they share with logs. */

import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import { asPlanRunsIt } from '@perennial/domain/delivery/site-test/checks';
import {
  type Anomaly,
  type Collected,
  collectorLimits as limits,
} from '@perennial/domain/prevention/collector/rules';
import type { CollectorContext } from '@perennial/domain/prevention/collector/schema';
import { maskLogEntry } from './mask-log.ts';

export type Host = {
  /** Runs in the site's folder. Its output is not masked. */
  run: (
    script: string,
    env?: Record<string, string>,
  ) => Promise<{ exitCode: number; stdout: string; stderr: string }>;
  /** Masks the site's known secrets. */
  redact: (text: string) => string;
};

export const collectDisk = async (host: Host, paths: readonly string[]): Promise<Collected> => {
  const folders = paths.map(quote).join(' ');
  const { exitCode, stdout, stderr } = await host.run(
    `df -Ph -- ${folders}; code=$?; df -Pi -- ${folders} 2>/dev/null; exit $code`,
  );
  const lines = [...new Set(stdout.split('\n'))];
  const anomalies = lines.flatMap((line): Anomaly[] => {
    const [, percent, mount] = / (\d+)% +(.+)$/.exec(line) ?? [];
    return Number(percent) >= limits.diskPercent
      ? [{ kind: 'disk', count: Number(percent), detail: mount }]
      : [];
  });
  return {
    anomalies,
    output: host.redact(lines.join('\n') + stderr),
    ...(exitCode !== 0 && { gap: 'failed' }),
  };
};

export const collectVersion = async (
  host: Host,
  script: string,
  { site, version }: CollectorContext,
): Promise<Collected> => {
  const { exitCode, stdout, stderr } = await host.run(asPlanRunsIt(script), {
    PERENNIAL_INPUT_1: site,
    PERENNIAL_INPUT_2: version ?? '',
  });
  const mask = (text: string): string => maskLogEntry(host.redact(text).slice(0, 4_000)).trim();
  const found = stdout.trim().split('\n').at(-1)?.trim();
  if (exitCode !== 0 || !found) return { anomalies: [], gap: 'failed', output: mask(stdout + stderr) };
  const differs = version !== undefined && found.replace(/^v/i, '') !== version;
  const output = mask(found);
  return { anomalies: differs ? [{ kind: 'version', detail: `${output} ≠ ${version}` }] : [], output };
};
