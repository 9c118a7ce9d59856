import { DomainError } from '@perennial/domain/errors';
import { withZh } from '@perennial/messages/localize';
import { type Message, msg } from '@perennial/messages/message';

/** A message, with its Chinese text in the released field `zh`. */
export type BilingualMessage = Message & { zh: string };

/** A file that cannot be read. It is a `request.invalid` with one fault, at `/file` or `/line N`. */
export class TableError extends DomainError {
  readonly fault: BilingualMessage & { code: string; line?: number };

  constructor(code: string, message: Message, line?: number) {
    const fault = { code, ...withZh(message) };
    const text = line === undefined ? message : msg('table.atLine', { line, cause: message });
    super('request.invalid', text, {
      errors: [{ path: line === undefined ? '/file' : `/line ${line}`, ...fault }],
    });
    this.fault = { ...fault, ...(line === undefined ? {} : { line }) };
  }
}
