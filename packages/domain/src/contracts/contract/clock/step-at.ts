import { type Message, msg } from '@perennial/messages/message';
import type { StepAt } from '../../sla/policy/rules.ts';
import { parseDuration } from '../duration/parse.ts';

const offset = /^(\S+) (before|after)$/;

/** The instant of an escalation step as written: `80%` of the target, `30m before` or `1h after` the due instant. */
export const parseStepAt = (text: string, time: 'open' | 'wall'): StepAt | { fault: Message } => {
  const pct = /^(-?\d{1,6})%$/.exec(text)?.[1];
  if (pct !== undefined)
    return Number(pct) >= 1 && Number(pct) <= 1000
      ? { pct: Number(pct) }
      : {
          fault: msg('contract.percentRange'),
        };
  const [, length, side] = offset.exec(text.trim()) ?? [];
  if (length === undefined) return { fault: msg('contract.stepAt') };
  const parsed = parseDuration(length, msg('duration.inHours'));
  if ('fault' in parsed) return parsed;
  return side === 'before' ? { beforeMs: parsed.ms, time } : { afterMs: parsed.ms, time };
};
