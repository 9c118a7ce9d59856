import { msg } from '@perennial/messages/message';
import type { Canonical } from './trace.ts';

const known: ReadonlyMap<string, string> = new Map([
  ['t', 't'],
  ['f', 'f'],
  ['1', 't'],
  ['0', 'f'],
  ['true', 't'],
  ['false', 'f'],
  ['TRUE', 't'],
  ['FALSE', 'f'],
]);

/** Accepts database boolean formats only. Site-specific values such as Y, N and 是 need `codes`. */
export const canonicalBoolean: Canonical = (text, trace) =>
  known.get(text) ?? trace.refuse('value.boolean', msg('row.notBoolean'));
