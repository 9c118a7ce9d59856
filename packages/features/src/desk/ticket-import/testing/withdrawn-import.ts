import { expect } from 'vitest';
import type { openFebruary } from '../../../testing/february.ts';

/** Imports an open ticket, and withdraws the import 90 minutes later, when SLA targets have fallen due. */
export const withdrawnImport = async (
  t: Awaited<ReturnType<typeof openFebruary>>,
  site: string,
): Promise<void> => {
  const importId = `wrong-${site}`;
  const ticket = {
    source: 'old',
    id: importId,
    title: 'Down',
    state: 'open',
    level: 'P1',
    site,
    module: 'inventory',
    requester: { name: 'Ann' },
    openedAt: '2026-02-16T08:00:00+08:00',
  };
  const imported = await t.say('lei', 'POST', '/v1/tickets/import', { importId, tickets: [ticket] });
  expect(imported.json).toMatchObject({ items: [{ outcome: 'open' }] });
  t.world.clock.now += 90 * 60_000;
  const withdrawn = await t.say('lei', 'POST', '/v1/ticket-imports/withdraw', {
    importId,
    reason: 'wrong file',
  });
  expect(withdrawn.json).toMatchObject({ cancelled: 1 });
};
