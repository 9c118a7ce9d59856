import { asEvidence, msg } from '@perennial/messages/message';
import { isSameVersion } from '../../release/versions.ts';
import type { HealthResult } from './rules.ts';

/** The last line that a version command printed. It may be `version=…`, as in a target's `facts`. */
export const printedVersion = (output: string): string | undefined =>
  output
    .trim()
    .split('\n')
    .at(-1)
    ?.replace(/^version=/, '')
    .trim() || undefined;

export const evaluateVersion = (
  version: string | undefined,
  wanted: string,
): Omit<HealthResult, 'id' | 'value'> => {
  if (version === undefined) return { verdict: 'inconclusive', ...asEvidence(msg('site.versionUnknown')) };
  return isSameVersion(version, wanted)
    ? { verdict: 'passed', ...asEvidence(msg('site.version', { version })) }
    : { verdict: 'failed', ...asEvidence(msg('site.wrongVersion', { version, wanted })) };
};
