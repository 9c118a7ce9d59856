import { type Message, type MessageArgs, type MessageCode, msg } from '@perennial/messages/message';

/**
 * The error option of a zod schema or check: `z.string().min(1, rule('input.notEmpty'))`. Zod keeps only a string as
 * the message, so the code and parameters are added to the issue itself, where `faultsOf` reads them.
 */
export const rule = <Code extends MessageCode>(code: Code, ...params: MessageArgs<Code>) => ({
  error: (issue: object): Message => Object.assign(issue, msg(code, ...params)),
});
