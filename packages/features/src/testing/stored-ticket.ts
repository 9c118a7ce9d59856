import { aTicket } from '@perennial/testkit/flow/a-ticket';

/** Stores a ticket of Acme as its workflow would. `write` stores a change to it, with an event. */
export const storedTicket = async ({ store, clock }, level, fields = {}) => {
  const number = await store.tickets.nextNumber('north');
  const opened = aTicket({ tenant: 'north', number, level, openedAt: clock.now });
  let record = { ...opened.record, seq: 0, rev: 0 };
  const write = async (changes, event = {}) => {
    record = { ...record, ...changes, seq: record.seq + 1, rev: record.rev + 1 };
    const events = [{ ...opened.event, at: clock.now, seq: record.seq, ...event }];
    await store.tickets.flush({
      workflowId: `ticket/north/${record.no}`,
      runId: 'test',
      record,
      events,
      archive: false,
    });
  };
  await write(fields);
  return { ...record, write };
};
