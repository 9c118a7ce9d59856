import type { Message } from '@perennial/messages/message';

/** Implicit rules. Their IDs appear in the quarantine and the report like those of a plan's rules. */
export const builtInRules = [
  'encoding',
  'value.null',
  'value.integer',
  'value.decimal',
  'value.float',
  'value.range',
  'value.precision',
  'value.boolean',
  'value.date',
  'value.time',
  'value.zero-date',
  'value.length',
  'value.nul',
  'value.text',
  'value.bytes',
  'value.bits',
  'value.uuid',
  'value.json',
  'zone.missing',
  'zone.gap',
  'zone.overlap',
  'lookup.missing',
  'codes.unknown',
  'convert.number',
  'convert.rounds',
  'date.format',
  'lossy',
] as const;
export type BuiltInRule = (typeof builtInRules)[number];

export type Fault = Message & { rule: BuiltInRule };

/**
 * Records what happened while converting a value. A mapper reuses one instance to avoid allocations. A
 * converter rejects a value by returning null and storing the first reason here.
 */
export class Trace {
  fault: Fault | undefined;
  /** The value was rounded or truncated, as its column's `lossy` allows. */
  lost = false;
  /** The local time was ambiguous, and the earlier instant was used. */
  ambiguous = false;

  refuse(rule: BuiltInRule, message: Message): null {
    this.fault ??= { rule, ...message };
    return null;
  }

  reset(): void {
    this.fault = undefined;
    this.lost = false;
    this.ambiguous = false;
  }
}

/** Converts text to the target column's output format. Returns null if it is rejected. */
export type Canonical = (text: string, trace: Trace) => string | null;
