/** Builds errors and findings by code. `localize.ts` renders them in the reader's language. */
import { errors } from './en/errors/index.ts';
import { findings } from './en/findings/index.ts';
import { rules } from './en/rules/index.ts';
import { type ArgsOf, type Message, type Msg, messageOf, messagesOf, type Text } from './plain.ts';
import { format } from './translate.ts';

export { type Message, type MessageParams, messageOf, type Text } from './plain.ts';

type English = typeof errors & typeof findings & typeof rules;
export const catalogue: English = { ...errors, ...findings, ...rules };

export type MessageCode = keyof English;
export type MessageArgs<Code extends MessageCode> = ArgsOf<English[Code]>;

export const msg: Msg<English> = messagesOf(catalogue, (template, values) => format(template, 'en', values));

/** Gives text from outside the catalogue a code, so that it can stand where a message is required. */
export const coded = (text: Text): Message => {
  const { messageCode } = text;
  return messageCode === undefined
    ? msg('request.verbatim', { detail: text.message })
    : messageOf({ ...text, messageCode });
};

/** The English text alone, for findings that are stored as one string, such as a check's evidence. */
export const english = <Code extends MessageCode>(code: Code, ...params: MessageArgs<Code>): string =>
  msg(code, ...params).message;
