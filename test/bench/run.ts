/** `npm run bench -- SUBJECT`. Exits with 0 even if a target is missed, 1 if a part could not be measured, and 2 for wrong usage. */

import { parseArgs } from 'node:util';
import { audit } from './audit/subject.ts';
import { backup } from './backup/subject.ts';
import { channels, channelsCases } from './channels/subject.ts';
import { chat } from './chat/subject.ts';
import { cli } from './cli/subject.ts';
import { clocks, clocksCases } from './clocks/subject.ts';
import type { Sizes } from './clocks/world.ts';
import { cluster, clusterCases } from './cluster/subject.ts';
import { console, consoleCases } from './console/subject.ts';
import { contractYear, contractYearCases } from './contract-year/subject.ts';
import { faults } from './faults/subject.ts';
import { memory } from './memory/subject.ts';
import { migrate, migrateCases } from './migrate/subject.ts';
import { monitoring } from './monitoring/subject.ts';
import type { Measured, Say } from './part.ts';
import { registers } from './registers/subject.ts';
import { asJson, asTable, machineNow } from './report.ts';
import { search } from './search/subject.ts';
import { sheets } from './sheets/subject.ts';
import { ticket, ticketCases } from './ticket/subject.ts';
import { upgrade, upgradeCases } from './upgrade/subject.ts';

const subjects: Record<
  string,
  (
    reps: number,
    say: Say,
    sizes: Sizes & {
      rows: number;
      tables: number;
      cases: string[];
      sites: number;
      years: number;
      kills: number;
      seed: number;
      against?: string;
    },
  ) => Promise<Measured>
> = {
  ticket,
  chat,
  cli,
  clocks,
  cluster,
  audit,
  migrate,
  upgrade,
  faults,
  registers,
  sheets,
  channels,
  monitoring,
  memory,
  'contract-year': contractYear,
  backup: (reps, say, { tickets }) => backup(reps, say, tickets),
  search: (reps, say, { tickets }) => search(reps, say, tickets),
  console: (reps, say, { tickets, cases }) => console(reps, say, tickets, cases),
};

const say: Say = (line) => process.stderr.write(`${line}\n`);
const usage = `usage: npm run bench -- SUBJECT [--json] [--reps N]
subjects: ${Object.keys(subjects).join(', ')}
  --reps N          repetitions; default 5
  --case NAME       channels, clocks, cluster, console, contract-year, migrate, ticket, upgrade: only these parts; repeatable
  --tickets N       clocks (default 10000), contract-year (25000), backup, cluster, console, search (100000)
  --against DIR     sheets, ticket: the checkout of another release to compare with
  --outage SECONDS  clocks; default 120
  --rows N          migrate, upgrade; default 2000000
  --tables N        migrate; default 2000
  --sites N         upgrade; default 200
  --years N         contract-year; default 1000
  --kills N         faults; default 30
  --seed N          faults; default 1`;
const refuse = (why: string): never => {
  say(`${why}\n${usage}`);
  process.exit(2);
};

const given = () => {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        json: { type: 'boolean', default: false },
        reps: { type: 'string', default: '5' },
        tickets: { type: 'string' },
        outage: { type: 'string', default: '120' },
        rows: { type: 'string', default: '2000000' },
        tables: { type: 'string', default: '2000' },
        case: { type: 'string', multiple: true },
        sites: { type: 'string', default: '200' },
        years: { type: 'string', default: '1000' },
        kills: { type: 'string', default: '30' },
        against: { type: 'string' },
        seed: { type: 'string', default: '1' },
      },
    });
  } catch (e) {
    return refuse(e instanceof Error ? e.message : String(e));
  }
};

const { positionals, values } = given();

const wholeNumber = (name: Exclude<keyof typeof values, 'json' | 'case'>, least: number): number => {
  const value = Number(values[name]);
  return Number.isInteger(value) && value >= least
    ? value
    : refuse(`--${name} ${values[name]} is not a whole number from ${least}`);
};

const [subject = '', ...more] = positionals;
const measure = Object.hasOwn(subjects, subject) ? subjects[subject] : undefined;
const reps = wholeNumber('reps', 1);
const otherTickets = subject === 'contract-year' ? 25_000 : 10_000;
const usualTickets = ['console', 'search', 'backup', 'cluster'].includes(subject) ? 100_000 : otherTickets;
const knownCases = Object.keys(
  {
    channels: channelsCases,
    clocks: clocksCases,
    cluster: clusterCases,
    console: consoleCases,
    'contract-year': contractYearCases,
    migrate: migrateCases,
    ticket: ticketCases(),
    upgrade: upgradeCases(0),
  }[subject] ?? {},
);
const sizes = {
  tickets: values.tickets === undefined ? usualTickets : wholeNumber('tickets', 20),
  outageS: wholeNumber('outage', 10),
  rows: wholeNumber('rows', 10_000),
  tables: wholeNumber('tables', 20),
  cases: values.case ?? knownCases,
  sites: wholeNumber('sites', 4),
  years: wholeNumber('years', 2),
  kills: wholeNumber('kills', 1),
  against: values.against,
  seed: wholeNumber('seed', 1),
};
const unknown = sizes.cases.find((name) => !knownCases.includes(name));
if (unknown !== undefined) refuse(`there is no case ${unknown}; there are: ${knownCases.join(', ')}`);
if (!measure) refuse(subject === '' ? 'which subject?' : `there is no subject ${subject}`);
else if (more.length > 0) refuse(`one subject at a time; what is ${more.join(' ')}?`);
else {
  const machine = machineNow();
  const { results, failed } = await measure(reps, say, sizes);
  process.stdout.write((values.json ? asJson : asTable)(subject, machine, results));
  process.exit(failed.length > 0 ? 1 : 0);
}
