/** Files that say what a run does: read in YAML 1.2 or JSON, with every fault at its line. */
import type { z } from 'zod';
import type { FieldFault } from '../errors.ts';
import { faultsOf } from './faults.ts';
import { halfCharacters } from './yaml/halves.ts';
import type { LineOf } from './yaml/lines.ts';
import { parseFile } from './yaml/parse.ts';
import { withLines } from './yaml/with-lines.ts';

export type ReadPlan<P> = { plan: P } | { faults: FieldFault[] };

/** `value`: what the text says, where it could be read at all. */
export type ParsedPlan<P> =
  { plan: P; lineOf: LineOf } | { faults: FieldFault[]; value?: unknown; lineOf?: LineOf };

/** YAML that looks like JSON is JSON but for tabs, which only JSON allows. */
const looksLikeJson = (text: string): boolean => /^\s*\{\s*["}]/.test(text);

/** `across`: what is wrong between fields, looked for in any value, sound or not; `within`: in one whose shape is sound. */
export const planReader = <P>(
  schema: z.ZodType<P>,
  across: (value: unknown) => FieldFault[],
  within: (plan: P) => FieldFault[] = () => [],
  /** Fills in defaults before validation. */
  complete: (written: unknown) => unknown = (written) => written,
) => {
  /** A plan already parsed from YAML or JSON, or all of its faults at once. */
  const readPlan = (written: unknown): ReadPlan<P> => {
    const value = complete(written);
    const halves = halfCharacters(value);
    if (halves.length > 0) return { faults: halves };
    const parsed = schema.safeParse(value, { reportInput: true });
    const between = [...across(value), ...(parsed.success ? within(parsed.data) : [])];
    if (parsed.success && between.length === 0) return { plan: parsed.data };
    return { faults: [...(parsed.success ? [] : faultsOf(parsed.error)), ...between] };
  };
  /** The text of a plan: itself and the line of everything in it, or all faults, each with its line. */
  const parsePlan = (
    text: string,
    format: 'yaml' | 'json' = looksLikeJson(text) ? 'json' : 'yaml',
  ): ParsedPlan<P> => {
    const parsed = parseFile(text, format === 'json');
    if ('errors' in parsed) return { faults: parsed.errors };
    const { value, lineOf } = parsed;
    const read = readPlan(value);
    if ('plan' in read) return { plan: read.plan, lineOf };
    return { faults: withLines(read.faults, lineOf), value, lineOf };
  };
  return { readPlan, parsePlan };
};
