/**
 * The protocol between the vendor and the agent at a firewalled site. The agent polls over HTTPS. Both sides sign
 * their messages (Ed25519), and each reply names its request to prevent replays.
 */

/** Reasons for rejecting a message. */
export const agentRefusals = ['unsigned', 'stale', 'replayed', 'revoked', 'not-planned'] as const;
export type AgentRefusal = (typeof agentRefusals)[number];

/** Maximum difference, in either direction, between a message's timestamp and the vendor's clock. */
export const messageAgeMs = 300_000;

/** Header of the signature, base64. */
export const signatureHeader = 'x-perennial-signature';

/** Spoken since release 0.3.0. The vendor refuses an agent that sends a lower number, or none. */
export const agentProtocol = 5;
export const protocolHeader = 'x-perennial-agent-protocol';
/** Node's name of the agent's operating system, such as `linux` or `win32`. */
export const platformHeader = 'x-perennial-agent-platform';

/** The path of a database link's WebSocket: vendor, agent, task, epoch ms and a nonce. The agent signs it. */
export const linkPath = /^\/agents\/([\w.-]+)\/([\w.-]+)\/links\/([\da-f-]{36})\/(\d+)\/([\da-f-]{36})$/;
