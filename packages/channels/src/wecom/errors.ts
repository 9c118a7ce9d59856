import { msg } from '@perennial/messages/message';
import { DeliveryFailed } from '../port.ts';

/** Only an administrator can correct these. */
const accountFaults = [40001, 40013, 40056, 48002, 50001, 60020, 93000, 95000, 301002] as const;
const messageFaults = [81013, 95001, 95002, 95013, 95018] as const;

/** Busy, over the rate, or too many calls at once. */
const transient = new Set([-1, 45009, 45033]);

export class WecomFailed extends DeliveryFailed {
  readonly errcode: number;

  constructor(errcode: number, errmsg: string) {
    const retryable = transient.has(errcode);
    const known = [...accountFaults, ...messageFaults].find((code) => code === errcode);
    const reason = known ? msg(`sender.wecom.${known}`) : errmsg.slice(0, 200);
    super(msg('sender.wecom', { code: String(errcode), reason }), {
      retryable,
      ...((retryable || accountFaults.some((code) => code === errcode)) && { destination: 'busy' }),
    });
    this.errcode = errcode;
  }
}

/** For a `catch` that treats one error code as success. */
export const unlessErrcode =
  (errcode: number) =>
  (e: unknown): undefined => {
    if (e instanceof WecomFailed && e.errcode === errcode) return undefined;
    throw e;
  };
