/** What a person does. A run is a list of steps, which can be stored as JSON and replayed. */

import { readFileSync, writeFileSync } from 'node:fs';
import { z } from 'zod';
import { accountStep } from './accounts/steps.ts';

const actor = {
  /** The person's email address. */
  by: z.string(),
  /** The button is pressed twice. */
  twice: z.literal(true).optional(),
  /** The number or id that the step's new record got. A replay substitutes its own in later steps. */
  made: z.string().optional(),
  /** In a stored case: the HTTP status that the step must get. */
  status: z.int().optional(),
};

const requestStep = z.strictObject({
  kind: z.literal('request'),
  /** Such as `POST /v1/tickets/{no}/hold`. */
  route: z.string(),
  params: z.record(z.string(), z.string()).default({}),
  reason: z.string().optional(),
  body: z.json().optional(),
  ...actor,
});

const mailStep = z.strictObject({
  kind: z.literal('mail'),
  /** A ticket's number. Absent for a mail that begins a thread. */
  replyTo: z.string().optional(),
  /** A fee in yuan. The person answers the newest mail that names it, and quotes that mail. */
  quoting: z.string().optional(),
  subject: z.string().optional(),
  text: z.string(),
  cc: z.array(z.string()).default([]),
  /** What the person's mail program adds to the text. */
  extras: z.array(z.enum(['quote', 'signature', 'file'])).optional(),
  ...actor,
});

const linkStep = z.strictObject({
  kind: z.literal('link'),
  /** The link's path begins with `/hooks/HOOK/`, and its mail is the newest that names `about`. */
  hook: z.string(),
  about: z.string(),
  /** As `name=value`. */
  button: z.string(),
  text: z.string(),
  score: z.int(),
  ...actor,
});

const signStep = z.strictObject({
  kind: z.literal('sign'),
  approval: z.string(),
  /** Why the signer rejects it. Absent for an approval. */
  objection: z.string().optional(),
  /** Why the signer takes the emergency path. */
  emergency: z.string().optional(),
  ...actor,
});

const stepsSchema = z.array(
  z.discriminatedUnion('kind', [
    requestStep,
    mailStep,
    linkStep,
    signStep,
    accountStep,
    z.strictObject({ kind: z.literal('accept-invitation'), ...actor }),
    z.strictObject({ kind: z.literal('wait'), seconds: z.number() }),
    z.strictObject({ kind: z.literal('restart-worker') }),
  ]),
);

export type Step = z.output<typeof stepsSchema>[number];
export type StepOf<Kind extends Step['kind']> = Extract<Step, { kind: Kind }>;

export const readSteps = (file: string): Step[] => stepsSchema.parse(JSON.parse(readFileSync(file, 'utf8')));

export const writeSteps = (file: string, steps: readonly Step[]): void =>
  writeFileSync(file, `[\n${steps.map((step) => JSON.stringify(step)).join(',\n')}\n]\n`);

/** Rewrites the JSON text of a step. */
export const editStep = <One extends Step>(step: One, edit: (json: string) => string): One =>
  JSON.parse(edit(JSON.stringify(step))) as One;
