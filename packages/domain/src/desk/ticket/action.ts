/** An action is what an agent does with one press: one or more steps, applied whole or not at all. */
import { z } from 'zod';
import { faultClasses, type PostedCommand, postedCommands, replyOutcomes, requestKinds } from './rules.ts';
import { commandBodies, type PostedBody } from './schema.ts';

const maxSteps = 10;

const replyBody = commandBodies.answer.safeExtend({
  outcome: z.enum(replyOutcomes).optional().describe('Also waits for the customer, or resolves the ticket'),
  macro: z.string().max(40).optional().describe('A saved reply whose actions run too, such as SR-1001'),
});
export type ReplyBody = z.infer<typeof replyBody>;

const fixBody = commandBodies['propose-fix'].extend({
  class: z.enum(faultClasses).optional().describe('Required for an incident that is not triaged yet'),
  requestKind: z.enum(requestKinds).optional(),
  verified: z.boolean().optional().describe('The caller has checked function, data and regression'),
});
export type FixBody = z.infer<typeof fixBody>;

const stepOf = <N extends string, B extends z.ZodType>(command: N, body: B) =>
  z.strictObject({ command: z.literal(command), body });

type CommandStep = { command: PostedCommand; body: PostedBody<PostedCommand> };
export type ActionStep =
  { command: 'reply'; body: ReplyBody } | { command: 'fix'; body: FixBody } | CommandStep;

const step: z.ZodType<ActionStep> = z.discriminatedUnion('command', [
  stepOf('reply', replyBody),
  stepOf('fix', fixBody),
  ...postedCommands.map((name) => stepOf(name, commandBodies[name])),
]);

export const previewBody = z.strictObject({
  steps: z
    .array(step)
    .min(1)
    .max(maxSteps)
    .describe('Ticket commands. `reply` and `fix` stand for the commands that the ticket’s state requires'),
});

export const actionBody = previewBody.extend({
  planId: z
    .string()
    .max(64)
    .optional()
    .describe('From the preview. If the plan has changed, the response is 409'),
});
