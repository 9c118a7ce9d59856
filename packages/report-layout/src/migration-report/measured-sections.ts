/** What the databases said: accounts, verdicts, and the rows that were held back. */

import type { MigrationReport, ReportCheck } from '@perennial/domain/delivery/migration/report/rules';
import { evidenceIn } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { storedIn } from '@perennial/messages/stored/read';
import type { BarsFigure, Block, Cell, Section } from '../page/model.ts';
import { emptyText } from '../page/sections.ts';
import type { Formatter } from './format.ts';

/** Below it all tables look alike. */
const mostBars = 8;

export const ledgerFigure = ({ ledger: { tables } }: MigrationReport, fmt: Formatter): BarsFigure => ({
  kind: 'bars',
  caption: fmt.t('largest'),
  legend: [fmt.t('written'), fmt.t('quarantined'), fmt.t('merged')],
  bars: [...tables]
    .sort((a, b) => b.written - a.written || a.name.localeCompare(b.name))
    .slice(0, mostBars)
    .map(({ name, written, quarantined, merged }) => ({
      label: name,
      parts: [written, quarantined, merged],
      value: fmt.count(written),
    })),
});

export const ledgerSection = (report: MigrationReport, fmt: Formatter): Section => {
  const { tables, total } = report.ledger;
  const line = (name: Cell, of: MigrationReport['ledger']['total']): Cell[] => [
    name,
    ...[of.read, of.written, of.quarantined, of.merged].map(fmt.count),
    of.balanced ? { text: fmt.t('isBalanced'), tone: 'good' } : { text: fmt.t('isUnbalanced'), tone: 'bad' },
  ];
  const figures = (['read', 'written', 'quarantined', 'merged', 'balanced'] as const).map(
    (code) => ({ title: fmt.t(code), align: 'end' }) as const,
  );
  return {
    title: fmt.t('ledger'),
    lead: fmt.t('ledgerLead'),
    blocks:
      tables.length === 0
        ? [emptyText(fmt.t('noLedger'))]
        : [
            {
              kind: 'table',
              columns: [{ title: fmt.t('table'), share: 28 }, ...figures],
              rows: tables.map((table) => line({ text: table.name, code: true }, table)),
              total: line(fmt.t('total'), total),
            },
          ],
  };
};

const checksOf = (checks: readonly ReportCheck[], fmt: Formatter): Cell[][] =>
  checks.map(({ level, id, verdict, ...check }) => [
    `${level} ${id}`,
    findingIn(fmt.lang, evidenceIn(check)),
    fmt.state('verdict', verdict),
  ]);

export const verificationSection = ({ verification }: MigrationReport, fmt: Formatter): Section => {
  const { tables, invariants, comparison = [], constraints = [], smoke } = verification;
  const columns = (nameShare: number) => [
    { title: fmt.t('check'), share: nameShare },
    { title: fmt.t('evidence'), share: 84 - nameShare },
    { title: fmt.t('verdict') },
  ];
  const part = (title: string, of: readonly ReportCheck[], nameShare = 22): Block[] =>
    of.length === 0
      ? []
      : [
          { kind: 'heading', text: title },
          { kind: 'table', columns: columns(nameShare), rows: checksOf(of, fmt) },
        ];
  const byTable: Block = {
    kind: 'table',
    columns: [
      { title: fmt.t('table'), share: 22 },
      { title: fmt.t('evidence'), share: 62 },
      { title: fmt.t('verdict') },
    ],
    rows: tables.map(({ name, checks: of, verdict, at }) => [
      { text: name, code: true, note: fmt.at(at) },
      of.map((check) => `${check.level}: ${findingIn(fmt.lang, evidenceIn(check))}`).join('; '),
      fmt.state('verdict', verdict),
    ]),
  };
  const all = [
    ...(tables.length === 0 ? [] : [byTable]),
    ...part(fmt.t('comparison'), comparison),
    ...part(fmt.t('invariants'), invariants),
    ...part(fmt.t('constraints'), constraints),
    ...part(fmt.t('otherObjects'), verification.objects ?? [], 40),
    ...part(fmt.t('smoke'), smoke),
  ];
  return {
    title: fmt.t('verification'),
    lead: fmt.t('verificationLead'),
    blocks: all.length === 0 ? [emptyText(fmt.t('noVerification'))] : all,
  };
};

export const quarantineSection = ({ quarantine }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('quarantine'),
  lead: fmt.t('quarantineLead'),
  blocks: [
    quarantine.length === 0
      ? emptyText(fmt.t('noQuarantine'))
      : {
          kind: 'table',
          columns: [
            { title: fmt.t('table'), share: 20 },
            { title: fmt.t('rule'), share: 24 },
            { title: fmt.t('rows'), align: 'end', share: 8 },
            { title: fmt.t('state'), share: 14 },
            { title: fmt.t('reason') },
          ],
          rows: quarantine.map(({ table, rule, rows, state, why, by, approval }) => [
            { text: table, code: true },
            { text: rule, code: true },
            fmt.count(rows),
            fmt.name('quarantineState', state),
            why === undefined
              ? '–'
              : { text: why, note: [by && fmt.person(by), approval].filter(Boolean).join(' · ') },
          ]),
        },
  ],
});

export const risksSection = ({ risks }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('risks'),
  blocks: [
    risks.length === 0
      ? emptyText(fmt.t('noRisks'))
      : {
          kind: 'table',
          columns: [
            { title: fmt.t('finding'), share: 24 },
            { title: fmt.t('evidence'), share: 36 },
            { title: fmt.t('signedBy'), share: 20 },
            { title: fmt.t('approval') },
          ],
          rows: risks.map(({ finding, table, evidence, signedBy, approval, at }) => [
            { text: finding, code: true, ...(table === undefined ? {} : { note: table }) },
            storedIn(fmt.lang, evidence),
            signedBy.map(({ name }) => name).join(', '),
            { text: approval, note: fmt.at(at) },
          ]),
        },
  ],
});
