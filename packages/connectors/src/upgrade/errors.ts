import { CodedError } from '@perennial/messages/coded-error';
import type { Text } from '@perennial/messages/message';

/** The site is unreachable and the order's state is unknown. Retrying with the same key resumes it. */
export class SiteUnavailable extends CodedError {
  constructor(why: Text | string, cause?: unknown) {
    super(why, { cause });
    this.name = 'SiteUnavailable';
  }
}

/** A permanent refusal. Nothing was run. */
export class OrderRefused extends CodedError {
  constructor(why: Text | string) {
    super(why);
    this.name = 'OrderRefused';
  }
}
