/** The contracts on a customer's rows. A contract may repeat on the rows of its sites, contacts and payments. */
import type { Money } from '@perennial/domain/input/money';
import { addMonths, includes } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { msg } from '@perennial/messages/message';
import { bothAre, isSame } from './compare.ts';
import { type Row, siteNamesIn } from './read.ts';
import { readFee } from './read-money.ts';
import { type Reading, readDate, readTerm } from './read-term.ts';

type Values = DateRange & { number?: string; annualFee?: Money; plan?: string; instalments?: string };

export type ContractEntry = Values & {
  isStartAssumed: boolean;
  rows: [Row, ...Row[]];
  /** Names. Set only if another contract of the customer runs at the same time. */
  sites?: string[];
};

const instalmentWords = Object.entries({
  'half-year': /^(按|每)?半年|^(half|semi)/i,
  'quarter': /^(按|每)?季|^quarter/i,
  'month': /^(按月|每月|月付|month)/i,
  'year': /^(按|每|一)?年|^(year|annual)/i,
  'once': /^(签约后?|预付)?(一次|全款|全额)|^(once|one.?(off|time)|lump|up.?front|in full)/i,
});

const instalmentsIn = ({ values: { instalments: text }, cell }: Row, { note }: Reading): string | undefined =>
  text &&
  (instalmentWords.find(([, words]) => words.test(text))?.[0] ??
    note(cell('instalments'), msg('workbook.instalmentsIgnored', { text })));

export const overlaps = (a: DateRange, b: DateRange): boolean => a.from <= b.to && b.from <= a.to;

export const sitesOf = ({ rows }: ContractEntry): string[] => [...new Set(rows.flatMap(siteNamesIn))];

const compared = {
  from: 'from',
  to: 'to',
  annualFee: 'fee',
  plan: 'plan',
  instalments: 'instalments',
  number: 'number',
} as const;

const differingField = (a: Values, b: Values) =>
  (Object.keys(compared) as (keyof Values)[]).find(
    (field) => a[field] !== undefined && b[field] !== undefined && !isSame(a[field], b[field]),
  );

const valuesOf = (row: Row, { from, to }: DateRange, reading: Reading): Values => ({
  from,
  to,
  number: row.values.number,
  plan: row.values.plan,
  annualFee: readFee(row, { from, to }, reading),
  instalments: instalmentsIn(row, reading),
});

const addRow = (contract: ContractEntry, row: Row, values: Values, { fail, note }: Reading): void => {
  const field = differingField(contract, values);
  if (field) fail(row.cell(compared[field], 'total'), msg('workbook.differs'), 'conflict');
  if (values.annualFee && contract.annualFee && !values.number)
    note(row.cell('fee', 'total'), msg('workbook.sameContract'));
  contract.number ??= values.number;
  contract.annualFee ??= values.annualFee;
  contract.plan ??= values.plan;
  contract.instalments ??= values.instalments;
  contract.rows.push(row);
};

/** The contract of a row that has sums but no term. */
const contractFor = (row: Row, contracts: ContractEntry[], reading: Reading): ContractEntry | undefined => {
  const { number, site } = row.values;
  if (number && contracts.some((one) => one.number)) return contracts.find((one) => one.number === number);
  if (contracts.length <= 1) return contracts[0];
  const paidOn = readDate(row, 'paidOn', reading);
  const [only, second] = contracts.filter(
    (one) => paidOn && includes(one, paidOn) && (!site || sitesOf(one).includes(site)),
  );
  if (!only || second) return undefined;
  reading.note(row.cell('paidOn'), msg('workbook.contractByDate'));
  return only;
};

/** A row that has only a status or an invoice. */
const addDetails = (row: Row, contracts: ContractEntry[], reading: Reading): void => {
  const column = (['invoiced', 'status', 'endedOn'] as const).find((one) => row.values[one]);
  if (!column) return;
  const contract = contractFor(row, contracts, reading);
  if (contract) contract.rows.push(row);
  else reading.note(row.cell(column), msg('workbook.whichContract'));
};

const checkOverlaps = (contracts: ContractEntry[], { fail, note }: Reading): void => {
  for (const [i, contract] of contracts.entries())
    for (const earlier of contracts.slice(0, i).filter((one) => overlaps(one, contract))) {
      const [own, others] = [sitesOf(contract), sitesOf(earlier)];
      const [row] = contract.rows;
      const cell = earlier.rows[0].cell('from', 'to', 'term');
      if (own.length > 0 && others.length > 0 && !own.some((site) => others.includes(site)))
        [contract.sites, earlier.sites] = [own, others];
      else if (!row.values.customer && !row.values.code)
        fail(row.cell(), msg('workbook.noCustomer'), 'required');
      else if (contract.from === earlier.from && !contract.number)
        fail(row.cell('fee', 'total', 'to'), msg('workbook.twoVersions', { cell }), 'conflict');
      else note(row.cell('from', 'to', 'term'), msg('workbook.overlap', { cell }));
    }
};

const hasStart = ({ values }: Row): boolean => (values.from ?? values.term) !== undefined;

export const readContracts = (rows: Row[], reading: Reading): ContractEntry[] => {
  const contracts: ContractEntry[] = [];
  const { dated = [], undated = [] } = Object.groupBy(rows, ({ values }) =>
    (values.from ?? values.to ?? values.term) ? 'dated' : 'undated',
  );
  // A list of customers often repeats only the end of a term that the sheet of contracts has in full.
  for (const row of dated.toSorted((a, b) => Number(hasStart(b)) - Number(hasStart(a)))) {
    const term = readTerm(row, reading);
    if (!term) continue;
    if (term.isStartAssumed) term.from = contracts.find(({ to }) => to === term.to)?.from ?? term.from;
    const values = valuesOf(row, term, reading);
    const known = contracts.find(
      (one) => overlaps(one, term) && (bothAre(one.number, values.number) || !differingField(one, values)),
    );
    if (known) addRow(known, row, values, reading);
    else contracts.push({ ...values, ...term, rows: [row] });
  }
  for (const row of undated) {
    const { fee, total, paid, unpaid, balance, plan } = row.values;
    if ((fee ?? total ?? paid ?? unpaid ?? balance) === undefined) {
      for (const contract of contracts) contract.plan ??= plan;
      addDetails(row, contracts, reading);
      continue;
    }
    const contract = contractFor(row, contracts, reading);
    if (contract) addRow(contract, row, valuesOf(row, contract, reading), reading);
    else reading.fail(row.cell('to', 'from', 'term', 'number'), msg('workbook.noTerm'), 'required');
  }
  for (const contract of contracts) {
    if (contract.isStartAssumed)
      reading.note(contract.rows[0].cell('from', 'to', 'term'), msg('workbook.noStart'));
    // A customer's only contract is running, even if it ends in more than a year.
    while (contract.isStartAssumed && contracts.length === 1 && contract.from > reading.today)
      contract.from = addMonths(contract.from, -12);
  }
  checkOverlaps(contracts, reading);
  return contracts;
};
