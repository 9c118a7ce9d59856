/** Builds errors and findings by code. `localize.ts` renders them in the reader's language. */
import { errors } from './en/errors/index.ts';
import { findings } from './en/findings/index.ts';
import { rules } from './en/rules/index.ts';
import { type ArgsOf, type Msg, messagesOf } from './plain.ts';
import { format } from './translate.ts';

export { type Message, type MessageParams, messageOf, type Text } from './plain.ts';

type English = typeof errors & typeof findings & typeof rules;
export const english: English = { ...errors, ...findings, ...rules };

export type MessageCode = keyof English;
export type MessageArgs<Code extends MessageCode> = ArgsOf<English[Code]>;

export const msg: Msg<English> = messagesOf(english, (template, values) => format(template, 'en', values));
