/** A year of tickets, written as their workflows write them. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { requiredLevels } from '@perennial/domain/desk/ticket/rules';
import type { Store } from '@perennial/features/store';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { aPolicy, aTicket, someTerms } from '@perennial/testkit/flow/a-ticket';

const day = 86_400_000;
const year = 365 * day;
/** Open at any time, unless the store is so small that this is over half of it. */
const usualOpen = 1_000;
/** Of the contract whose report is printed: a table of them fills its ten pages. */
const reported = 300;
const atOnce = 400;

const tenant = 'demo-vendor';
const modules = ['inventory', 'production', 'quality'];

/** Due in a month: what is measured on the board stands above them. */
const patient = someTerms({ contract: 'bohai-service' });
for (const level of requiredLevels) patient.levels[level] = { clocks: [aPolicy('resolution', 30 * day)] };

type Seed = { record: TicketRecord; event: ReturnType<typeof aTicket>['event']; archive: boolean };

/** One in twenty broke its promise; of those in the report, all did. */
const ended = (record: TicketRecord, isBroken: boolean): TicketRecord => ({
  ...record,
  state: 'closed',
  clocks: record.clocks.map((clock) =>
    isBroken && clock.dueAt !== null
      ? { ...clock, state: 'breached', breachedAt: clock.dueAt }
      : { ...clock, state: 'met' },
  ),
});

/** `age`: how many tickets are newer. */
const seedOf = (number: number, age: number, now: number, count: number, maxOpen: number): Seed => {
  const open = Math.min(maxOpen, Math.floor((count - reported) / 2));
  const isOpen = age < open;
  const isReported = !isOpen && age < open + reported;
  const openedAt =
    isOpen || isReported ? now - 2 * 3_600_000 - age * 1_000 : now - Math.floor((age * year) / count);
  const { record, event } = aTicket({
    tenant,
    number,
    level: requiredLevels[age % requiredLevels.length] ?? 'P3',
    openedAt,
    terms: isOpen ? patient : someTerms({ contract: isReported ? 'acme-service' : 'bohai-service' }),
  });
  const own = {
    ...record,
    module: modules[age % modules.length] ?? 'quality',
    customer: isReported ? 'acme' : 'bohai',
  };
  return isOpen
    ? { record: own, event, archive: false }
    : { record: ended(own, isReported || age % 20 === 0), event, archive: true };
};

type Spread = { maxOpen?: number; edit?: (record: TicketRecord) => TicketRecord };

/** Oldest first, as their numbers are drawn. */
export const seedTickets = async (
  store: Store,
  wanted: number,
  { maxOpen = usualOpen, edit = (record) => record }: Spread = {},
): Promise<void> => {
  // The printed report needs its tickets at any size.
  const count = Math.max(wanted, reported + 20);
  const now = Date.now();
  for (let older = 0; older < count; older += atOnce)
    await Promise.all(
      Array.from({ length: Math.min(atOnce, count - older) }, async (_, i) => {
        const number = await store.tickets.nextNumber(tenant);
        const { record, event, archive } = seedOf(number, count - 1 - older - i, now, count, maxOpen);
        const workflowId = ticketWorkflowId(tenant, record.no);
        await store.tickets.flush({
          workflowId,
          runId: 'seed',
          record: edit(record),
          events: [event],
          archive,
          // Otherwise every old P1 would start a paging workflow during the measurement.
          untold: true,
        });
      }),
    );
};
