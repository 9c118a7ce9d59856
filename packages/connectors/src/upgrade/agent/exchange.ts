/** Sends one agent message and verifies the reply. */
import { randomUUID } from 'node:crypto';
import { isSignedBy, signText } from '@perennial/domain/delivery/upgrade/agent/keys';
import {
  type AgentRefusal,
  agentProtocol,
  platformHeader,
  protocolHeader,
  signatureHeader,
} from '@perennial/domain/delivery/upgrade/agent/rules';
import {
  type AgentConfig,
  type AgentMessage,
  type AgentReply,
  agentReply,
} from '@perennial/domain/delivery/upgrade/agent/schema';

/** The reply is unsigned or belongs to another message. None of its tasks were run. */
export class ReplyRefused extends Error {
  readonly reason: AgentRefusal;
  constructor(reason: AgentRefusal) {
    super(`the answer is ${reason}`);
    this.name = 'ReplyRefused';
    this.reason = reason;
  }
}

export type MessageBody = Omit<AgentMessage, 'id' | 'at'>;

export type ExchangeOptions = {
  config: Pick<AgentConfig, 'url' | 'tenant' | 'id' | 'key' | 'vendorKey'>;
  fetch: (url: string, init: RequestInit) => Promise<Response>;
  now: () => number;
};

/** Rejects if the vendor is unreachable or refuses the message. */
export const exchange = async (
  { config, fetch, now }: ExchangeOptions,
  content: MessageBody,
  signal: AbortSignal,
): Promise<AgentReply> => {
  const { url, tenant, id: agent, key, vendorKey } = config;
  const id = randomUUID();
  const body = JSON.stringify({ id, at: now(), ...content } satisfies AgentMessage);
  const address = new URL(`/agents/${encodeURIComponent(tenant)}/${agent}/messages`, url).href;
  const response = await fetch(address, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      [signatureHeader]: signText(body, key),
      [protocolHeader]: String(agentProtocol),
      [platformHeader]: process.platform,
    },
    body,
    signal,
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${response.status} ${text.slice(0, 500)}`);
  if (!isSignedBy(vendorKey, text, response.headers.get(signatureHeader))) throw new ReplyRefused('unsigned');
  const reply = agentReply.parse(JSON.parse(text));
  // A replayed reply may contain obsolete tasks.
  if (reply.to !== id) throw new ReplyRefused('replayed');
  return reply;
};
