/** An action's plan: what it changes, and who is notified. */

import { clockStates } from '@perennial/domain/contracts/sla/rules';
import { eventKinds, noticeChannels } from '@perennial/domain/platform/notice/rules';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { readersOfAction } from '../../notices/readers.ts';
import type { SendDeps } from '../send.ts';
import type { Action } from './run.ts';
import { simulateAction, type TicketChange } from './simulate.ts';

const fields = ['state', 'level', 'type', 'assignee', 'group'] as const;

export const planSchema = model('TicketPlan', {
  id: z.string().describe('Changes when the effects or readers do, but not with a text or the time of day'),
  tickets: z.array(
    z.object({
      no: z.string(),
      events: z.array(z.enum(eventKinds)),
      changes: z.array(
        z.object({ field: z.enum(fields), from: z.string().optional(), to: z.string().optional() }),
      ),
      clocks: z
        .array(z.object({ name: z.string(), state: z.enum(clockStates), dueAt: z.string().optional() }))
        .describe('The contractual and regulatory clocks whose state or due time changes'),
    }),
  ),
  readers: z
    .array(
      z.object({
        name: z.string(),
        side: z.enum(['customer', 'staff', 'robot']),
        channel: z.enum(noticeChannels),
        address: z.string(),
      }),
    )
    .describe('Each gets one notification. Webhooks and the paging of a P1 are not listed'),
});
type Plan = z.infer<typeof planSchema>;

const effectsOf = ({ before, after, events }: TicketChange): Plan['tickets'][number] => ({
  no: after.no,
  events: events.map(({ kind }) => kind),
  changes: fields
    .filter((field) => before[field] !== after[field])
    .map((field) => ({ field, from: before[field], to: after[field] })),
  clocks: after.clocks.flatMap(({ name, kind, state, dueAt }) => {
    const old = before.clocks.find((clock) => clock.name === name);
    if (kind === 'ola' || (old?.state === state && old.dueAt === dueAt)) return [];
    return {
      name,
      state,
      ...(state === 'running' && dueAt !== null && { dueAt: new Date(dueAt).toISOString() }),
    };
  }),
});

export const planOf = async (deps: SendDeps, action: Action): Promise<Plan> => {
  const changes = await simulateAction(deps, action);
  const tickets = changes.map(effectsOf);
  const found = await Promise.all(
    changes.map(({ after, events }) => readersOfAction(deps.store, after, events)),
  );
  const all = found.flatMap(({ readers }) => readers);
  // Both tickets of a merge may have the same reader.
  const readers = all
    .filter((reader, i) => all.findIndex(({ destination }) => destination === reader.destination) === i)
    .map(({ recipient: { name }, side, route }) => ({ name: name || route.address, side, ...route }));
  // A clock that resumes is due a little later with each second.
  const stable = tickets.map((one) => ({
    ...one,
    clocks: one.clocks.map(({ name, state }) => [name, state]),
  }));
  return { id: bodyHash(JSON.stringify([stable, readers])), tickets, readers };
};
