/** What the demo's desk has done so far: the last quarter, which has a report, and the running one. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lastQuarter, periodRange } from '@perennial/domain/contracts/attainment/period';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { parse } from 'yaml';
import { rootOf } from '../../here.ts';
import { seedChanges } from './changes.ts';
import { opened, placeOf, type Registers } from './open.ts';
import { type Case, played } from './play.ts';

const timeZone = 'Asia/Shanghai';

/** Wall time of a day of the quarter that begins at `from`; the zone has no summer time. */
const instantIn = (from: number, [day, time]: Case['on']): number =>
  from + day * dayMs + Date.parse(`1970-01-01T${time}:00Z`);

export const casesOf = (): Record<'lastQuarter' | 'thisQuarter', Case[]> =>
  parse(readFileSync(join(rootOf(), 'packages/devstack/src/demo/history/cases.yaml'), 'utf8'));

export const demoCases = (now: number): { of: Case; openedAt: number }[] => {
  const cases = casesOf();
  const { from, to } = periodRange(lastQuarter(now, timeZone), timeZone);
  return [
    ...cases.lastQuarter.map((of) => ({ of, openedAt: instantIn(from, of.on) })),
    ...cases.thisQuarter.map((of) => ({ of, openedAt: instantIn(to, of.on) })),
  ];
};

export type HistoryOf = {
  store: Store;
  scope: Scope;
  registers: Registers;
  now: number;
  /** Those of an earlier attempt: written again, they are the same tickets. */
  numbers: number[] | undefined;
  keep: (numbers: number[]) => void;
};

/** Writes nothing if the ticket has not ended by `now`. */
export const writeCase = async (
  { store, scope, registers, now }: Omit<HistoryOf, 'numbers' | 'keep'>,
  { of, openedAt }: { of: Case; openedAt: number },
  number: number,
): Promise<TicketRecord | undefined> => {
  const { tenant } = scope;
  const contract = await store.contracts.inForce(scope, placeOf(registers, of).owner.id, openedAt, of.site);
  if (!contract) throw new Error(`the demo has no contract for ${of.site}`);
  const levels = [contract, ...(contract.phases ?? [])].map((one) => Object.values(one.levels));
  const hours = levels.flat().flatMap(({ clocks }) => clocks.map((clock) => clock.hours));
  const calendars = await store.calendars.lookup(tenant, hours);
  const first = opened(of, { registers, contract, calendars, tenant, number, openedAt });
  const past = played(of, first, { calendars, now });
  if (!past) return undefined;
  const workflowId = ticketWorkflowId(tenant, past.record.no);
  await store.tickets.flush({ ...past, workflowId, runId: 'demo', archive: true, untold: true });
  return past.record;
};

/** Written as their workflows would have written them, all at once; nobody is told of what is long over. */
export const seedHistory = async ({
  store,
  scope,
  registers,
  now,
  numbers,
  keep,
}: HistoryOf): Promise<void> => {
  const { tenant } = scope;
  const cases = demoCases(now);
  const drawn = numbers ?? (await Promise.all(cases.map(() => store.tickets.nextNumber(tenant))));
  keep(drawn);
  await Promise.all([
    ...cases.map((one, i) => writeCase({ store, scope, registers, now }, one, drawn[i] ?? 0)),
    seedChanges(store, scope, periodRange(lastQuarter(now, timeZone), timeZone).from),
  ]);
};
