/** Asks the workflow's own rules what a ticket would accept and do. Menus and previews use it. */

import type { AnyEnvelope, CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import { type SourcedField, sourcedFields } from '@perennial/domain/desk/ticket/context/rules';
import {
  levels,
  type PostedCommand,
  postedCommands,
  selectableTypes,
} from '@perennial/domain/desk/ticket/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import { attachable, refusal } from './allow.ts';
import type { TicketState } from './state.ts';

export { actionRefusal } from './action.ts';
export { apply } from './apply.ts';
export { planRequestsOf } from './settle-clocks.ts';
export type { TicketState };

type Samples = { [N in PostedCommand]?: CommandBodies[N] };

/** The rules read no other field, so an empty body stands for any valid one. */
const samples: Samples = {
  triage: { class: 'data', requestKind: 'advice' },
  close: { changeRecord: { noChange: '' } },
};

export type Offer = {
  commands: PostedCommand[];
  /** The accepted values of the commands that take one of a few, and which guessed fields can be corrected. */
  choices: Record<'priority' | 'retype' | 'attach-clock' | 'stop-clock' | 'correct', string[]>;
};

/** The commands that this actor can give now with some body. Roles are the caller's concern. */
export const offerOf = (
  state: TicketState,
  actor: Actor,
  receivedAt: number,
  asRequester: boolean,
): Offer => {
  const accepts = (name: PostedCommand, body: object): boolean =>
    !refusal(state, { name, body, actor, receivedAt, id: '', requestId: '' } as AnyEnvelope);
  const { record } = state;
  const clocks = record.clocks.map(({ name }) => name);
  const correctionOf = (field: SourcedField): object => ({
    [field]: '',
    ...((field === 'site' || field === 'module') && { move: { from: record } }),
    ...(asRequester && { byRequester: {} }),
  });
  const choices: Offer['choices'] = {
    'priority': levels.filter((level) => accepts('priority', { level })),
    'retype': selectableTypes.filter((type) => accepts('retype', { type })),
    'attach-clock': attachable(state).filter((clock) => accepts('attach-clock', { clock })),
    'stop-clock': clocks.filter((clock) => accepts('stop-clock', { clock })),
    'correct': sourcedFields.filter((field) => accepts('correct', correctionOf(field))),
  };
  const chosen: Partial<Record<PostedCommand, string[]>> = choices;
  const commands = postedCommands.filter(
    (name) => chosen[name]?.length ?? accepts(name, samples[name] ?? {}),
  );
  return { commands, choices };
};
