import type { PostedCommand } from '@perennial/domain/desk/ticket/rules';
import type { PostedBody } from '@perennial/domain/desk/ticket/schema';
import type { Scope } from '@perennial/domain/scope/rules';

/** A command with its validated body. */
export type Posted = { [N in PostedCommand]: { name: N; body: PostedBody<N> } }[PostedCommand];

/** Pairs a command's name with its own body; TypeScript cannot follow the pair through a union by itself. */
export const postedOf = <N extends PostedCommand>(name: N, body: PostedBody<N>): Posted =>
  ({ name, body }) as Posted;

/** The request that carries a command. `key` is its Idempotency-Key. */
export type Caller = {
  scope: Scope;
  receivedAt: number;
  key: string | undefined;
  /** From If-Match. */
  expectedSeq?: number | undefined;
  /** The ticket's last event when the action was planned. */
  plannedSeq?: number;
};
