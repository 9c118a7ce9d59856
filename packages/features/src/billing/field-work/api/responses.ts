import type { Scope } from '@perennial/domain/scope/rules';
import { usedKeySchema } from '@perennial/feature-kit/http/schemas';
import { instant, model, type ViewOf } from '@perennial/service-kit/response';
import { z } from 'zod';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import type { Store } from '../../../store.ts';
import {
  arrivalClock,
  consentChannels,
  type FieldWork,
  itemResults,
  type RemoteSession,
  sessionStates,
  type Visit,
  visitStates,
} from '../rules.ts';
import { vendorScope } from './context.ts';

const common = {
  id: z.string(),
  ticket: z.string(),
  customer: z.string(),
  site: z.string(),
  engineer: z.string(),
  engineerName: z.string(),
  purpose: z.string(),
  openedAt: instant,
  cancelled: z.object({ at: instant, reason: z.string().optional() }).optional(),
  timeLogged: z
    .boolean()
    .optional()
    .describe(
      'Whether the time is in the ticket’s work log. False if the ticket was cancelled or archived first',
    ),
};

export const sessionSchema = model('RemoteSession', {
  ...common,
  state: z.enum(sessionStates),
  tool: z.string(),
  consent: z
    .object({
      name: z.string(),
      via: z.enum(['portal', 'key', ...consentChannels]),
      at: instant,
      key: usedKeySchema,
      recordedBy: z.string().optional().describe('The staff member who recorded it'),
    })
    .optional(),
  declined: z.object({ name: z.string(), at: instant }).optional(),
  startedAt: instant.optional(),
  endedAt: instant.optional(),
  summary: z.string().optional(),
});

const checklist = z.array(
  z.object({ text: z.string(), result: z.enum(itemResults).optional(), note: z.string().optional() }),
);
const stamp = z.object({ at: instant, enteredAt: instant });

export const visitSchema = model('Visit', {
  ...common,
  state: z.enum(visitStates),
  title: z.string().describe('The ticket’s title'),
  siteName: z.string(),
  contact: z.object({ name: z.string(), phone: z.string().optional() }).optional(),
  requestedAt: instant,
  plannedAt: instant.optional(),
  arrivalDueAt: instant.optional().describe('Absent without an arrival clock, and while it is paused'),
  checklist,
  checkIn: stamp.optional(),
  report: model('VisitReport', {
    visit: z.string(),
    ticket: z.string(),
    title: z.string(),
    customerName: z.string(),
    siteName: z.string(),
    engineerName: z.string(),
    purpose: z.string(),
    requestedAt: instant,
    checkIn: stamp,
    checkOut: stamp,
    checklist,
    summary: z.string(),
    followUp: z.string().optional(),
  }).optional(),
  reportHash: z.string().optional(),
  dispute: z.object({ name: z.string(), at: instant, reason: z.string() }).optional(),
  signature: z
    .object({
      name: z.string(),
      at: instant,
      hash: z.string(),
      via: z.enum(['portal', 'key', 'on-site']),
      key: usedKeySchema,
      strokes: z.array(z.array(z.number())).optional(),
    })
    .optional(),
});

const engineerOf = (store: Store, scope: Scope, { engineer }: FieldWork): Promise<string> =>
  nameOf(store, vendorScope(scope), engineer);

export const sessionView = async (
  store: Store,
  scope: Scope,
  session: RemoteSession,
): Promise<ViewOf<typeof sessionSchema>> => ({
  ...session,
  engineerName: await engineerOf(store, scope, session),
});

export const visitView = async (
  store: Store,
  scope: Scope,
  visit: Visit,
): Promise<ViewOf<typeof visitSchema>> => {
  const ticket = (await store.tickets.get(scope, visit.ticket))?.record;
  const clock = ticket?.clocks.find(({ name }) => name === arrivalClock);
  const isRunning = visit.state === 'dispatched' && clock?.state !== 'cancelled' && !clock?.stoppedAt;
  return {
    ...visit,
    engineerName: await engineerOf(store, scope, visit),
    title: ticket?.title ?? '',
    siteName: ticket?.context.siteName ?? visit.site,
    contact: ticket?.requester,
    arrivalDueAt: isRunning ? (clock?.dueAt ?? undefined) : visit.checkIn && visit.arrivalDueAt,
  };
};
