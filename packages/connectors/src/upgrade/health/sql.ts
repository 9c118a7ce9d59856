import { wholeValue } from '@perennial/domain/delivery/upgrade/health/invariant';
import type { Measurement } from '@perennial/domain/delivery/upgrade/health/rules';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { asEvidence, evidenceIn, msg } from '@perennial/messages/message';
import { shownValue } from '../../probe/port.ts';

export const sqlMeasurement = (result: ProbeResult): Measurement => {
  const { rows, digest } = result;
  if (!rows) throw new CodedError(evidenceIn(result));
  const [first, ...others] = rows[0] ?? [];
  const evidence = asEvidence(msg('health.query', { value: shownValue(first) }));
  if (!digest) return typeof first === 'string' ? { value: first, ...evidence } : evidence;
  const { count } = digest;
  const value = wholeValue(digest, count === 1 && others.length === 0 ? first : undefined);
  return { value, digest, ...(value === first ? evidence : asEvidence(msg('health.rows', { count }))) };
};
