import { DeliveryFailed } from '../port.ts';

/** Only an administrator can correct these. */
const accountFaults: Record<number, string> = {
  40001: 'the secret is wrong',
  40013: 'the corp ID is wrong',
  40056: 'the agent ID is wrong',
  48002: 'the app may not call this API',
  50001: "the console's domain is not a trusted domain of the app",
  60020: "this server's public IP address is not one of the app's trusted IPs (企业可信IP)",
  93000: "the robot's key is wrong, or the robot was removed from the group",
  95000: 'the customer service account ID is wrong',
  301002: 'the secret belongs to another app',
};

const messageFaults: Record<number, string> = {
  40003: 'the user ID is unknown',
  81013: "the user is unknown, or outside the app's visible range",
  95001: "five messages have been sent since the customer's last one",
  95002: "the customer's last message is more than 48 hours old",
  95013: 'the chat has ended',
  95018: 'the chat is queued for, or handled by, a person in WeCom',
};

/** Busy, over the rate, or too many calls at once. */
const transient = new Set([-1, 45009, 45033]);

export class WecomFailed extends DeliveryFailed {
  readonly errcode: number;

  constructor(errcode: number, errmsg: string) {
    const retryable = transient.has(errcode);
    const reason = accountFaults[errcode] ?? messageFaults[errcode] ?? errmsg.slice(0, 200);
    super(`WeCom error ${errcode}: ${reason}`, {
      retryable,
      ...((retryable || errcode in accountFaults) && { destination: 'busy' }),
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
