/** The plan in a request: YAML as the whole body, or in JSON as `plan`, its text or the plan itself. */
import type { FieldFault } from '@perennial/domain/errors';
import type { ParsedPlan, ReadPlan } from '@perennial/domain/input/plan-file';
import { rule } from '@perennial/domain/input/rule';
import type { LineOf } from '@perennial/domain/input/yaml/lines';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { parseJson } from '@perennial/service-kit/body';
import { invalid } from '@perennial/service-kit/problem';
import type { PlanText } from '@perennial/store/platform/flow/port';
import type { Context } from 'hono';
import { z } from 'zod';
import { readFileText } from './read-file.ts';

export type Given<P> = PlanText<P> & { lineOf?: LineOf };

/** How one kind of plan is read. */
export type PlanForm<P> = {
  parsePlan: (text: string, format?: 'yaml') => ParsedPlan<P>;
  readPlan: (value: unknown) => ReadPlan<P>;
  planHash: (plan: P) => string;
};

/** Checks the valid part of an invalid plan, so that its author gets all errors at once. */
export type OtherFaults = (value: unknown) => Promise<FieldFault[]>;

export const planBody = z.strictObject({
  plan: z.union([z.string().min(1), z.record(z.string(), z.unknown())], rule('plan.bodyFormat')),
});

const isYaml = /^(application|text)\/(x-)?yaml\b|^application\/([a-z.+-]+\+)?yaml\b/i;

/** An error that both lists have is reported once. */
const joined = (faults: FieldFault[], others: readonly FieldFault[]): FieldFault[] => [
  ...faults,
  ...others.filter((one) => !faults.some(({ path, code }) => path === one.path && code === one.code)),
];

const within = (faults: FieldFault[]): FieldFault[] =>
  faults.map((fault) => ({ ...fault, path: `/plan${fault.path}` }));

/**
 * `schema` says what else a JSON body holds; of YAML nothing else is there.
 * @throws DomainError `request.invalid` with every fault of the plan, those of `others` included; with its line where it
 * came as text.
 */
export const planBodyReader = <P>({ parsePlan, readPlan, planHash }: PlanForm<P>) => {
  const ofText = async (text: string, others: OtherFaults, format?: 'yaml'): Promise<Given<P>> => {
    const parsed = parsePlan(text, format);
    if ('plan' in parsed) return { ...parsed, text, hash: planHash(parsed.plan) };
    const { faults, value, lineOf } = parsed;
    const all = joined(faults, await others(value));
    throw invalid(lineOf === undefined ? all : withLines(all, lineOf));
  };
  const ofValue = async (value: unknown, others: OtherFaults): Promise<Given<P>> => {
    const read = readPlan(value);
    if ('faults' in read) throw invalid(within(joined(read.faults, await others(value))));
    return { plan: read.plan, text: JSON.stringify(value, null, 2), hash: planHash(read.plan) };
  };
  return async <S extends z.ZodType<z.output<typeof planBody>>>(
    c: Context,
    schema: S,
    others: OtherFaults,
  ): Promise<{ given: Given<P>; body?: z.output<S> }> => {
    const text = await readFileText(c);
    if (isYaml.test(c.req.header('Content-Type') ?? '')) return { given: await ofText(text, others, 'yaml') };
    const body = parseJson(schema, text.trim() === '' ? '{}' : text);
    const { plan } = body;
    return { given: await (typeof plan === 'string' ? ofText(plan, others) : ofValue(plan, others)), body };
  };
};
