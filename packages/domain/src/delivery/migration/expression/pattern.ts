/**
 * User-supplied patterns run on RE2 (no backreferences or lookaround), whose linear time keeps any value from
 * stalling a load.
 */
import { RE2JS, RE2JSException } from 're2js';

export type Pattern = { test: (text: string) => boolean; replace: (text: string, by: string) => string };

/** Limits the memory used by patterns such as `(a{1000}){1000}`. */
const largest = 10_000;

const atom = String.raw`(?:\[(?:\w(?:-[A-Za-z0-9])?)+-?\]|\\d|\\[./()+-]|[\w /:#-])`;
/**
 * Matches simple anchored patterns such as `^[A-Z]{2}\d+$`, where only the last atom has a variable count.
 * They are linear in any engine, and native RegExp is ten times as fast.
 */
const plainForm = new RegExp(String.raw`^\^(?:${atom}(?:\{\d{1,2}\})?)*(?:${atom}[+*?])?\$?$`);

export const compilePattern = (source: string): Pattern | { fault: string } => {
  try {
    const compiled = RE2JS.compile(source);
    if (compiled.programSize() > largest) return { fault: 'is too large' };
    const plain = plainForm.test(source) ? new RegExp(source) : undefined;
    return {
      test: (text) => (plain ?? compiled).test(text),
      replace: (text, by) => compiled.matcher(text).replaceAll(by),
    };
  } catch (error) {
    if (error instanceof RE2JSException) return { fault: error.message };
    throw error;
  }
};
