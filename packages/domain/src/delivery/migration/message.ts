/** Migration messages whose remedy is in the catalogue too, under `<code>.remedy`, with the same parameters. */
import {
  asEvidence,
  type Coded,
  catalogue,
  type Message,
  type MessageArgs,
  type MessageCode,
  type MessageParams,
  msg,
  type Text,
} from '@perennial/messages/message';
import { advice, withRemedy } from '../../input/advice.ts';
import type { Finding, FindingLevel } from './check/rules.ts';

type Named<Code> = Code extends MessageCode
  ? MessageArgs<Code> extends [infer Params]
    ? Params
    : unknown
  : unknown;
export type ParamsFor<Code extends MessageCode, Value = string | number> = Readonly<Record<string, Value>> &
  Named<Code> &
  Named<`${Code}.remedy`>;

const adviceFor = (code: string, params: MessageParams) => {
  const build = msg as (code: string, params: MessageParams) => Message;
  const remedy = `${code}.remedy`;
  return advice(build(code, params), Object.hasOwn(catalogue, remedy) ? build(remedy, params) : undefined);
};

/** The message, followed by its remedy. */
export const explained = <Code extends MessageCode>(
  code: Code,
  params: ParamsFor<Code, string | number | Text>,
): Message => withRemedy(adviceFor(code, params));

/** The `evidence` of a check's result or a run's finding. */
export const evidenceOf = <Code extends MessageCode>(
  code: Code,
  params: ParamsFor<Code, string | number | Text>,
): Coded<'evidence'> => asEvidence(explained(code, params));

/** A finding of `migrate validate`. Its `code` is the message's, unless a released `kind` has to stay. */
export const planFinding = <Code extends MessageCode>(
  level: FindingLevel,
  path: string,
  code: Code,
  params: ParamsFor<Code>,
  kind: string = code,
): Finding => ({ level, path, code: kind, ...adviceFor(code, params) });
