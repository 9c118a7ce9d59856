/** Builds errors and findings by code. `localize.ts` renders them in the reader's language. */
import { errors } from './en/errors/index.ts';
import { findings } from './en/findings/index.ts';
import { rules } from './en/rules/index.ts';
import {
  type ArgsOf,
  type Message,
  type MessageParams,
  type Msg,
  messageOf,
  messagesOf,
  type Text,
} from './plain.ts';
import { format } from './translate.ts';

export {
  asEvidence,
  asParam,
  asText,
  type Coded,
  evidenceIn,
  fromField,
  labelled,
  type Message,
  type MessageParams,
  messageOf,
  messagesFor,
  type Text,
  textsOf,
  toField,
  withoutCode,
} from './plain.ts';

type English = typeof errors & typeof findings & typeof rules;
export const catalogue: English = { ...errors, ...findings, ...rules };

export type MessageCode = keyof English;
export type MessageArgs<Code extends MessageCode> = ArgsOf<English[Code]>;

export const msg: Msg<English> = messagesOf(catalogue, (template, values) => format(template, 'en', values));

/**
 * Whether the text has a code, and that code renders to exactly its English, as do those of its parameters. It does not
 * once the English has been clipped or edited, or the catalogue reworded.
 */
export const matchesCode = ({ message, messageCode, messageParams = {} }: Text): boolean => {
  if (messageCode === undefined || !Object.hasOwn(catalogue, messageCode)) return false;
  const build = msg as (code: string, params: MessageParams) => Message;
  try {
    const parts = Object.values(messageParams).flat();
    return (
      parts.every((one) => typeof one !== 'object' || one.messageCode === undefined || matchesCode(one)) &&
      build(messageCode, messageParams).message === message
    );
  } catch {
    // The stored parameters are not those of this build's template.
    return false;
  }
};

/** Drops a code that does not match. Its parameters could hold what was cut from the English. */
export const trusted = (text: Text): Text => {
  // As it will be stored: a parameter such as NaN has no JSON form, and could not be hashed.
  const stored: Text = JSON.parse(JSON.stringify(text));
  return matchesCode(stored) ? stored : { message: text.message };
};

/** One message of several sentences. */
export const sentences = (...texts: Text[]): Message => msg('list.sentences', { sentences: texts });

/** Parameters repeat their text, so a longer one is stored without them. */
const maxCodedLength = 10_000;

/** One text of several lines. A string is data, such as a row, and is shown as it is. */
export const multiline = (lines: readonly (Text | string)[]): Text => {
  const [first] = lines;
  if (lines.length === 1 && typeof first === 'object') return first;
  const message = lines.map((line) => (typeof line === 'string' ? line : line.message)).join('\n');
  const hasCode = lines.some((line) => typeof line === 'object' && line.messageCode !== undefined);
  // `msg` trims its text, and a row may end in a space.
  return hasCode && message.length <= maxCodedLength
    ? { ...msg('list.lines', { onePerLine: lines }), message }
    : { message };
};

/** Gives text from outside the catalogue a code, so that it can stand where a message is required. */
export const coded = (text: Text): Message => {
  const { messageCode } = text;
  return messageCode === undefined
    ? msg('request.verbatim', { detail: text.message })
    : messageOf({ ...text, messageCode });
};

/** The English text alone, for an error's message or a field that has no place for a code. */
export const english = <Code extends MessageCode>(code: Code, ...params: MessageArgs<Code>): string =>
  msg(code, ...params).message;
