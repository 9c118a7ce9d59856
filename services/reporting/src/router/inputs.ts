/** Inputs of the procedures. Unknown fields are refused; instants are ISO-8601 with an offset. */

import { cuts } from '@perennial/domain/contracts/attainment/rules';
import { periodName } from '@perennial/domain/contracts/attainment/schema';
import { clockKinds } from '@perennial/domain/contracts/sla/policy/rules';
import { clockNames, clockStates } from '@perennial/domain/contracts/sla/rules';
import { registerId } from '@perennial/domain/customers/register/schema';
import { fieldFilter, requestTypeNumber } from '@perennial/domain/desk/request-type/schema';
import { placeFilter } from '@perennial/domain/desk/ticket/context/schema';
import { levels, ticketStates } from '@perennial/domain/desk/ticket/rules';
import { assigneeFilter, tag } from '@perennial/domain/desk/ticket/schema';
import { isoInstant } from '@perennial/domain/time/schema';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';

const cursor = z.string().min(1).max(500);
const limit = z.int().min(1).max(200).default(50);

const narrowing = {
  customer: registerId.optional(),
  site: placeFilter.optional(),
  module: placeFilter.optional(),
  assignee: assigneeFilter.optional(),
  tag: tag.optional(),
  requester: z.email().max(254).optional(),
  requestType: requestTypeNumber.optional(),
  field: fieldFilter.optional(),
  majorIncident: z.string().min(1).max(40).optional(),
};

export const listInput = z.strictObject({
  ...narrowing,
  state: z.array(z.enum(ticketStates)).min(1).max(ticketStates.length).optional(),
  level: z.array(z.enum(levels)).min(1).max(levels.length).optional(),
  sla: z.enum(clockStates).optional(),
  openOnly: z.boolean().optional(),
  limit,
  cursor: cursor.optional(),
});

export const boardInput = z
  .strictObject({
    ...narrowing,
    level: z.array(z.enum(levels)).min(1).max(levels.length).optional(),
    perColumn: z.int().min(1).max(500).default(50),
  })
  .prefault({});

/** `sla`: tickets with at least one clock in this state. */
export const dueInput = z
  .strictObject({
    ...narrowing,
    state: z.array(z.enum(ticketStates)).min(1).max(ticketStates.length).optional(),
    level: z.array(z.enum(levels)).min(1).max(levels.length).optional(),
    sla: z.enum(clockStates).optional(),
    limit: z.int().min(1).max(500).default(100),
  })
  .prefault({});

const range = {
  from: isoInstant,
  /** Not included. */
  to: isoInstant,
  customer: registerId.optional(),
  module: placeFilter.optional(),
  /** Without it every kind, each in rows of its own. */
  kind: z.enum(clockKinds).optional(),
};
/** An instant that is none has its own fault already. */
const ascending = (r: { from: number; to: number }) => !(r.from >= r.to);
const notAscending = { path: ['to'], ...msg('input.afterFrom', { from: 'from' }) };

export const attainmentInput = z
  .strictObject({ ...range, level: z.enum(levels).optional() })
  .refine(ascending, notAscending);

export const keptInput = z.strictObject({ period: periodName, by: z.enum(cuts).default('customer') });

export const evidenceInput = z
  .strictObject({
    ...range,
    level: z.enum(levels),
    clock: z.enum(clockNames),
    outcome: z.enum(['met', 'breached', 'running']).optional(),
    limit,
    cursor: cursor.optional(),
  })
  .refine(ascending, notAscending);

/**
 * `lastEventId` is set by the client itself when it reconnects. `fresh`: nothing that has settled, for whoever has read the
 * tickets already; otherwise every ticket that the read model still holds comes first.
 */
export const changesInput = z
  .strictObject({ lastEventId: z.string().max(20).nullish(), fresh: z.boolean().default(false) })
  .prefault({});
