import type { Envelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { CommandName } from '@perennial/domain/desk/ticket/rules';
import type { Draft } from '../draft.ts';

/** Applies a validated command. `at` is its effective time: when it was received, and never in the future. */
export type Handler<N extends CommandName> = (draft: Draft, command: Envelope<N>['body'], at: number) => void;
