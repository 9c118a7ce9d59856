/** Turns zod issues into field errors: a JSON pointer, a stable code and a message. */
import { type Message, messageOf, msg } from '@perennial/messages/message';
import type { z } from 'zod';
import type { FieldFault } from '../errors.ts';
import { suggest } from './nearest.ts';

/** `rule` adds a message code to an issue, and `closed` the names of the known fields. */
type Issue = z.core.$ZodIssue & Partial<Message> & { known?: string[] };

export const pointer = (path: readonly PropertyKey[]): string =>
  path.map((p) => `/${String(p).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

const isMissing = (issue: Issue): boolean =>
  'input' in issue ? issue.input === undefined : issue.message.endsWith('received undefined');

const bound = (issue: Extract<Issue, { code: 'too_small' | 'too_big' }>): Message => {
  if (issue.code === 'too_small') {
    const min = Number(issue.minimum);
    if (issue.origin === 'array') return msg('input.minItems', { min });
    if (issue.origin === 'string') return min === 1 ? msg('input.notEmpty') : msg('input.minLength', { min });
    return msg(issue.inclusive === false ? 'input.above' : 'input.min', { min });
  }
  const max = Number(issue.maximum);
  if (issue.origin === 'array') return msg('input.maxItems', { max });
  if (issue.origin === 'string') return msg('input.maxLength', { max });
  return msg(issue.inclusive === false ? 'input.below' : 'input.max', { max });
};

const choice = (options: readonly unknown[]): Message =>
  options.length === 1
    ? msg('input.literal', { value: String(options[0]) })
    : msg('input.oneOf', { values: options.map(String) });

const formatted = ({ format, pattern }: z.core.$ZodIssueInvalidStringFormat): Message => {
  if (format === 'date') return msg('input.date');
  if (format === 'datetime') return msg('input.timestamp');
  if (format === 'email') return msg('input.email');
  return format === 'regex' && pattern ? msg('input.pattern', { pattern }) : msg('input.format', { format });
};

/** The schema's own message, or else our wording of zod's. */
const problem = (issue: Issue): Message => {
  const { message, messageCode } = issue;
  if (messageCode !== undefined) return messageOf({ ...issue, messageCode });
  if (!/^(Invalid|Too|Unrecognized)/.test(message)) return msg('input.invalidBecause', { detail: message });
  if (issue.code === 'invalid_type') return msg('input.type', { type: issue.expected });
  if (issue.code === 'invalid_value') return choice(issue.values);
  if (issue.code === 'invalid_union' && 'options' in issue && issue.options) return choice(issue.options);
  if (issue.code === 'too_small' || issue.code === 'too_big') return bound(issue);
  if (issue.code === 'invalid_format') return formatted(issue);
  if (issue.code === 'not_multiple_of') return msg('input.multipleOf', { divisor: issue.divisor });
  return msg('input.invalid');
};

export const messageOfIssue = (issue: Issue): Message =>
  isMissing(issue) ? msg('input.requiredWith', { hint: problem(issue) }) : problem(issue);

export const unknownField = (name: string, known: readonly string[] = []): Message => {
  const hint = suggest(name, known);
  return hint ? msg('input.unknownFieldHint', { hint }) : msg('input.unknownField');
};

/** A branch of the wrong type altogether was never meant. */
const notMeant = (branch: Issue[]): boolean =>
  branch.some((i) => i.path.length === 0 && (i.code === 'invalid_type' || i.code === 'invalid_value'));

/** A branch with fields of another one is less likely to be meant than one that lacks fields. */
const distance = (branch: Issue[]): number =>
  branch.reduce((sum, i) => sum + (i.code === 'unrecognized_keys' ? 10 * i.keys.length : 1), 0);

const meantBranch = (branches: Issue[][]): Issue[] =>
  branches
    .filter((branch) => !notMeant(branch))
    .reduce<Issue[]>((best, one) => (best.length === 0 || distance(one) < distance(best) ? one : best), []);

const codeOf = (issue: Issue): string => {
  if ('input' in issue && issue.input === undefined) return 'missing';
  const code = issue.code === 'custom' ? issue.params?.code : issue.code;
  return typeof code === 'string' ? code : issue.code;
};

const ofIssue = (issue: Issue, at: readonly PropertyKey[]): FieldFault[] => {
  const path = [...at, ...issue.path];
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => ({
      path: pointer([...path, key]),
      code: 'unknown',
      ...unknownField(key, issue.known),
    }));
  // For an invalid key, the rule that it breaks says more.
  const inner =
    issue.code === 'invalid_union'
      ? meantBranch(issue.errors)
      : issue.code === 'invalid_key'
        ? issue.issues
        : [];
  const nested = inner.flatMap((one) => ofIssue(one, path));
  return nested.length > 0
    ? nested
    : [{ path: pointer(path), code: codeOf(issue), ...messageOfIssue(issue) }];
};

export const faultsOf = (error: z.ZodError): FieldFault[] =>
  error.issues.flatMap((issue) => ofIssue(issue, []));
