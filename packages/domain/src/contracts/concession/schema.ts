/** A concession is a change to the past in the vendor's favour. It takes effect when the customer's owner signs it. */

import { z } from 'zod';

/** The subject type of its approval, whose subject id is the contract. */
export const concessionSubject = 'concession';

export const concessionKinds = ['amendment', 'credit', 'recalculation'] as const;

/** `stale`: its subject changed after the request, so a signature does not apply it. */
export const concessionStates = ['pending', 'applied', 'declined', 'stale'] as const;
export type ConcessionState = (typeof concessionStates)[number];

const person = z.object({ id: z.string(), name: z.string() });

export const concessionSchema = z.object({
  approval: z.string(),
  kind: z.enum(concessionKinds),
  customer: z.string(),
  contract: z.string(),
  about: z.string().describe('The id of the credit, contract or other record that it changes'),
  state: z.enum(concessionStates),
  statement: z.object({ 'zh-CN': z.string(), 'en': z.string() }).describe('What changes and what it costs'),
  cost: z
    .object({ amount: z.int(), currency: z.string() })
    .optional()
    .describe('What the customer gives up, in minor units, as far as it has a price'),
  /** The past that it changes, in epoch ms. Both ends are included. */
  affects: z.object({ from: z.number(), to: z.number() }),
  requestedBy: person,
  requestedAt: z.number(),
  signedBy: person.optional(),
  signedAt: z.number().optional(),
});
export type Concession = z.infer<typeof concessionSchema>;
