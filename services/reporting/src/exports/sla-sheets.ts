/**
 * An SLA report as the sheets of a workbook: overview, attainment, breaches, credits, entitlements, and the newest
 * checkpoint of the audit log. Pure.
 */

import { coveredShare, unmeasuredLines } from '@perennial/compose/unmeasured';
import type { Attainment } from '@perennial/domain/contracts/attainment/rules';
import type { PrintedCheckpoint } from '@perennial/domain/platform/audit/printed-checkpoint';
import { count, heading, hours, money, percent, text, wallTime } from '@perennial/feature-kit/report/cells';
import { type SlaReportCode, slaReportMessages } from '@perennial/messages/contracts/sla-report';
import { localTitle } from '@perennial/messages/format/name';
import type { Locale } from '@perennial/messages/translate';
import type { EntitlementUse } from '@perennial/store/contracts/entitlement/port';
import type { Cell, SheetData } from 'write-excel-file/node';
import type { CreditLine } from '../sla/credit-lines.ts';
import type { SlaBreach, SlaReport } from '../sla/report.ts';

export type SheetOf = {
  sheet: string;
  data: SheetData;
  columns: { width: number }[];
  stickyRowsCount?: number;
};

type Column<T> = { code: SlaReportCode; width: number; cell: (row: T) => Cell; unit?: string };

const tableOf = <T>(lang: Locale, name: SlaReportCode, columns: Column<T>[], rows: T[]): SheetOf => ({
  sheet: slaReportMessages(lang)(name),
  data: [
    columns.map(({ code, unit }) =>
      heading(unit ? `${slaReportMessages(lang)(code)} (${unit})` : slaReportMessages(lang)(code)),
    ),
    ...rows.map((row) => columns.map(({ cell }) => cell(row))),
  ],
  columns: columns.map(({ width }) => ({ width })),
  stickyRowsCount: 1,
});

const attainmentColumns = ({ unmeasured }: SlaReport, lang: Locale): Column<Attainment>[] => [
  { code: 'level', width: 8, cell: (row) => text(row.level) },
  { code: 'kind', width: 12, cell: (row) => text(row.kind) },
  { code: 'clock', width: 18, cell: (row) => text(row.clock) },
  { code: 'due', width: 10, cell: (row) => count(row.due) },
  { code: 'met', width: 10, cell: (row) => count(row.met) },
  { code: 'breached', width: 10, cell: (row) => count(row.breached) },
  { code: 'running', width: 10, cell: (row) => count(row.running) },
  {
    code: 'pct',
    width: 12,
    cell: ({ pct }) =>
      pct !== null && unmeasured?.coverage
        ? text(coveredShare(pct, unmeasured.coverage, lang))
        : percent(pct),
  },
];

const breachColumns = (timeZone: string): Column<SlaBreach>[] => [
  { code: 'ticket', width: 10, cell: (row) => text(row.ticket) },
  { code: 'title', width: 40, cell: (row) => text(row.title) },
  { code: 'module', width: 14, cell: (row) => text(row.module) },
  { code: 'site', width: 18, cell: (row) => text(row.site) },
  { code: 'level', width: 8, cell: (row) => text(row.level) },
  { code: 'kind', width: 12, cell: (row) => text(row.kind) },
  { code: 'clock', width: 18, cell: (row) => text(row.clock) },
  { code: 'target', width: 14, cell: (row) => hours(row.targetMs) },
  { code: 'dueAt', unit: timeZone, width: 28, cell: (row) => wallTime(row.dueAt, timeZone) },
  { code: 'stoppedAt', unit: timeZone, width: 28, cell: (row) => wallTime(row.stoppedAt, timeZone) },
  { code: 'overrun', width: 14, cell: (row) => hours(row.overrunMs) },
];

const creditColumns = (timeZone: string): Column<CreditLine>[] => [
  { code: 'credit', width: 28, cell: (row) => text(row.id) },
  { code: 'state', width: 12, cell: (row) => text(row.state) },
  { code: 'ticket', width: 10, cell: (row) => text(row.ticket) },
  { code: 'clause', width: 20, cell: (row) => text(row.clause) },
  { code: 'dueAt', unit: timeZone, width: 28, cell: (row) => wallTime(row.dueAt, timeZone) },
  { code: 'amount', width: 14, cell: (row) => money(row.amount, row.currency) },
  { code: 'uncapped', width: 16, cell: (row) => money(row.uncapped, row.currency) },
  { code: 'capped', width: 12, cell: (row) => (row.capped === undefined ? null : text(row.capped)) },
  { code: 'currency', width: 10, cell: (row) => text(row.currency) },
  { code: 'guarantee', width: 30, cell: (row) => (row.guarantee === undefined ? null : text(row.guarantee)) },
];

/** Hours are kept in milliseconds, everything else in whole units; no limit is an empty cell. */
const units = ({ unit }: EntitlementUse, value: number | null): Cell => {
  if (value === null) return null;
  return unit === 'hours' ? hours(value) : count(value);
};

const entitlementColumns: Column<EntitlementUse>[] = [
  { code: 'service', width: 16, cell: (row) => text(row.service) },
  { code: 'unit', width: 12, cell: (row) => text(row.unit) },
  { code: 'period', width: 12, cell: (row) => text(row.period) },
  { code: 'limit', width: 10, cell: (row) => units(row, row.limit) },
  { code: 'reserved', width: 10, cell: (row) => units(row, row.reserved) },
  { code: 'drawn', width: 10, cell: (row) => units(row, row.drawn) },
  { code: 'free', width: 10, cell: (row) => units(row, row.free) },
  { code: 'billed', width: 10, cell: (row) => units(row, row.billed) },
];

const titleOf = (contract: SlaReport['contract'], lang: Locale): string =>
  localTitle(contract, lang) ?? contract.id;

const overview = ({ contract, period, asOf, tickets, unmeasured }: SlaReport, lang: Locale): SheetOf => {
  const at = (instant: string) => wallTime(instant, contract.timeZone);
  const facts: [SlaReportCode, Cell][] = [
    ['contract', text(contract.id)],
    ['version', count(contract.version)],
    ['title', text(titleOf(contract, lang))],
    ['customer', text(contract.customer)],
    ['period', text(period.name)],
    ['from', at(period.from)],
    ['until', at(period.to)],
    ['timeZone', text(contract.timeZone)],
    ['asOf', at(asOf)],
    ['tickets', count(tickets)],
  ];
  return {
    sheet: slaReportMessages(lang)('overview'),
    data: [
      ...facts.map(([code, cell]) => [heading(slaReportMessages(lang)(code)), cell]),
      ...unmeasuredLines({ contract, unmeasured }, lang).map((line) => [text(line)]),
    ],
    columns: [{ width: 30 }, { width: 44 }],
  };
};

/** The newest of the audit log: whoever keeps the file can hold us to it. */
const checkpointSheet = (checkpoint: PrintedCheckpoint | undefined, lang: Locale): SheetOf => {
  const facts: [SlaReportCode, Cell][] = checkpoint
    ? [
        ['auditLog', text(checkpoint.origin)],
        ['auditSize', count(checkpoint.size)],
        ['auditRoot', text(checkpoint.root)],
        ['auditSignature', text(checkpoint.signature)],
        ['auditLine', text(checkpoint.line)],
      ]
    : [['auditLog', text(slaReportMessages(lang)('auditNone'))]];
  return {
    sheet: slaReportMessages(lang)('audit'),
    data: facts.map(([code, cell]) => [heading(slaReportMessages(lang)(code)), cell]),
    columns: [{ width: 36 }, { width: 90 }],
  };
};

export const slaSheets = (report: SlaReport, lang: Locale, checkpoint?: PrintedCheckpoint): SheetOf[] => [
  overview(report, lang),
  tableOf(lang, 'attainment', attainmentColumns(report, lang), report.rows),
  tableOf(lang, 'breaches', breachColumns(report.contract.timeZone), report.breaches),
  ...(report.creditsWithheld
    ? []
    : [tableOf(lang, 'credits', creditColumns(report.contract.timeZone), report.credits)]),
  tableOf(lang, 'entitlements', entitlementColumns, report.entitlements),
  checkpointSheet(checkpoint, lang),
];
