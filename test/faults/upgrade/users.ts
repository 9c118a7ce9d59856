/** People at work: they book one movement after the other, and remember what was confirmed to them. */
import { setTimeout as rest } from 'node:timers/promises';

export type Users = { confirmed: readonly string[]; refused: () => number; stop: () => Promise<void> };

export const startUsers = (url: string): Users => {
  const confirmed: string[] = [];
  const over = new AbortController();
  let refused = 0;
  const book = async (id: string): Promise<boolean> => {
    const movement = { id, item: 'GLV-M', place: 'A-01', lot: 'L2511-1', qty: '1' };
    try {
      const response = await fetch(`${url}/movements`, {
        method: 'POST',
        headers: { Connection: 'close' },
        body: JSON.stringify(movement),
        signal: AbortSignal.timeout(10_000),
      });
      return response.status === 201;
    } catch {
      return false;
    }
  };
  const work = async (): Promise<void> => {
    while (!over.signal.aborted) {
      const id = crypto.randomUUID();
      // What was not confirmed is sent again: it may have been booked all the same, and counts once.
      while (!(await book(id))) {
        refused += 1;
        if (over.signal.aborted) return;
        await rest(100);
      }
      confirmed.push(id);
      await rest(200);
    }
  };
  const working = work();
  return {
    confirmed,
    refused: () => refused,
    stop: async () => {
      over.abort();
      await working;
    },
  };
};
