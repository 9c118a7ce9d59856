/** One command for many tickets. */
import { z } from 'zod';
import { maxBulkTickets, type PostedCommand } from './rules.ts';
import { commandBodies, ticketNumber } from './schema.ts';

const tickets = z.array(ticketNumber).min(1).max(maxBulkTickets);

const bulkOf = <N extends PostedCommand>(action: N) =>
  z.strictObject({ tickets, action: z.literal(action), body: commandBodies[action] });

export const bulkBody = z.discriminatedUnion('action', [
  bulkOf('acknowledge'),
  bulkOf('assign'),
  bulkOf('updates'),
  bulkOf('priority'),
  bulkOf('hold'),
  bulkOf('resume'),
  bulkOf('close'),
  bulkOf('cancel'),
  bulkOf('tag'),
  bulkOf('watch'),
  bulkOf('major-incident'),
]);
