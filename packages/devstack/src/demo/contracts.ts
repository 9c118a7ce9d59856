/** The demo's contracts: Acme's is the shipped example in full, Bohai's the catalogue's promises in numbers. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkCalendar } from '@perennial/domain/contracts/calendar/check';
import { dayMs, hourMs, minuteMs } from '@perennial/domain/contracts/calendar/dates';
import type { CalendarFile } from '@perennial/domain/contracts/calendar/schema';
import { checkContract } from '@perennial/domain/contracts/contract/check';
import { moveExample } from '@perennial/domain/contracts/contract/move-example';
import { pinCalendars } from '@perennial/domain/contracts/contract/pin';
import type { ContractDraft, ContractOf } from '@perennial/domain/contracts/contract/rules';
import { contractRow } from '@perennial/domain/contracts/contract/schema';
import type { Hours } from '@perennial/domain/contracts/sla/policy/rules';
import type { FieldFault } from '@perennial/domain/errors';
import { addMonths, dateAt } from '@perennial/domain/time/dates';
import { parse } from 'yaml';
import { rootOf } from '../here.ts';

const always = { kind: '24x7' } as const;
const office = { kind: 'weekdays', tz: 'Asia/Shanghai', from: '09:00', to: '18:00' } as const;

const row = (yearFrom: number, id: string, customer: string) => ({
  id,
  customer,
  from: `${yearFrom}-01-01`,
  to: `${yearFrom + 1}-12-31`,
  timeZone: 'Asia/Shanghai',
  matrix: {
    site: { critical: 'P1', high: 'P1', normal: 'P2', low: 'P3' },
    module: { critical: 'P1', high: 'P2', normal: 'P3', low: 'P3' },
    department: { critical: 'P2', high: 'P2', normal: 'P3', low: 'P3' },
    user: { critical: 'P3', high: 'P3', normal: 'P3', low: 'P3' },
  },
  levels: {
    P1: {
      clocks: [
        { name: 'acknowledge', kind: 'ola', targetMs: 15 * minuteMs, hours: always, pausesOn: [] },
        { name: 'triage', kind: 'ola', targetMs: 30 * minuteMs, hours: always, pausesOn: [] },
        { name: 'response', targetMs: hourMs, hours: always },
      ],
      updateEveryMs: hourMs,
    },
    P2: {
      clocks: [
        { name: 'triage', kind: 'ola', targetMs: hourMs, hours: always, pausesOn: [] },
        { name: 'workaround', targetMs: 4 * hourMs, hours: always },
      ],
      updateEveryMs: 4 * hourMs,
    },
    P3: {
      clocks: [
        { name: 'triage', kind: 'ola', targetMs: 4 * hourMs, hours: office, pausesOn: [] },
        { name: 'resolution', targetMs: 24 * hourMs, hours: always },
      ],
      updateEveryMs: dayMs,
    },
  },
  approval: { classes: ['code'], types: ['change'] },
  autoCloseAfterMs: 5 * dayMs,
  reopenWithinMs: 14 * dayMs,
});

const example = (name: string): string => readFileSync(join(rootOf(), 'packages/cli/examples', name), 'utf8');

const sound = <T extends object>(name: string, checked: T | { errors: FieldFault[] }): T => {
  if ('errors' in checked) throw new Error(`${name}: ${JSON.stringify(checked.errors)}`);
  return checked;
};

export const demoCalendar = (): CalendarFile =>
  sound('cn-office.yaml', checkCalendar(parse(example('cn-office.yaml')))).file;

/** The 15th, ten months ago. On any date, the demo has most of a contract year behind it and none starts with a quarter. */
export const demoStart = (now: number): string =>
  addMonths(`${dateAt('Asia/Shanghai', now).slice(0, 7)}-15`, -10);

/** The example is written for one calendar year; the demo's runs for two, since it may be left running. */
const annual = (from: string, id = 'acme-service', years = 2): ContractDraft => {
  const name = 'annual-contract.yaml';
  const file = parse(moveExample(example(name), from, years));
  // The demo migration and upgrade can be run any number of times, so they are billed beyond the limit, not refused.
  for (const service of ['maintenance', 'migration'])
    Object.assign(file.services[service], { atZero: 'bill', rate: 2_000_000 });
  // A phase's level replaces the contract's, so each gets the clock. Phases share levels through YAML anchors.
  for (const [level, target] of Object.entries({ P1: '4h', P2: '8h' }))
    for (const terms of new Set([file, ...file.phases].map(({ levels }) => levels?.[level])))
      terms?.clocks.push({ name: 'arrival', goal: 'manual', startsOn: 'attached', target, hours: '24x7' });
  return sound(name, checkContract({ ...file, id })).contract;
};

export type DemoContract = { draft: ContractDraft; contract: ContractOf<Hours> };

const pinned = (draft: ContractDraft, calendar: number): DemoContract => ({
  draft,
  contract: sound(
    draft.id,
    pinCalendars(draft, () => calendar),
  ).contract,
});

/** Acme's starts on `from`, and Bohai's on 1 January before it; `calendar` is the version of `cn-office` they count by. */
export const demoDrafts = (from: string, calendar: number): DemoContract[] => {
  const bohai = contractRow.parse(row(Number(from.slice(0, 4)), 'bohai-service', 'bohai'));
  return [annual(from), bohai].map((draft) => pinned(draft, calendar));
};

/** Acme's contract for one earlier year. */
export const pastContract = (from: string, calendar: number): DemoContract =>
  pinned(
    {
      ...annual(from, `acme-${from.slice(0, 4)}`, 1),
      sites: ['acme-shanghai', 'acme-suzhou'],
      availability: { target: 99.9, per: 'month' },
    },
    calendar,
  );

export const mainContractAt = (site: string, from: string, calendar: number): DemoContract =>
  pinned({ ...annual(from), sites: [site] }, calendar);

export const demoContracts = (year: number): ContractOf<Hours>[] =>
  demoDrafts(`${year}-01-01`, 1).map(({ contract }) => contract);
