import { readerOf } from '@perennial/compose/reconciliation/reader';
import { differencesIn, limitsIn } from '@perennial/compose/reconciliation/sentences';
import { reconciliationTables } from '@perennial/compose/reconciliation/tables';
import { reconciliationHash } from '@perennial/domain/delivery/migration/reconciliation/compose';
import { newest } from '@perennial/domain/delivery/migration/report/scope';
import { hasBegunLoad } from '@perennial/domain/delivery/migration/run/load/rules';
import { signOffCaveat } from '@perennial/domain/delivery/migration/run/sign-off';
import { notFound } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { loadLetterhead } from '@perennial/feature-kit/report/letterhead';
import {
  type FileDeps,
  reportFormats,
  sendBytes,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { xlsxOf, xlsxType } from '@perennial/feature-kit/report/tables';
import type { Store } from '@perennial/features/store';
import { reconciliationMessages } from '@perennial/messages/delivery/reconciliation';
import { msg } from '@perennial/messages/message';
import { formatter } from '@perennial/report-layout/migration-report/format';
import {
  type IssuedReconciliation,
  reconciliationDocument,
} from '@perennial/report-layout/migration-report/reconciliation';
import type { Cell, Letterhead, PrintedDocument } from '@perennial/report-layout/page/model';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { z } from 'zod';
import { migrationQuery } from './migration-report.ts';
import { sheetOf } from './migration-sheet.ts';

export const reconciliationFormats = [...reportFormats, 'xlsx'] as const;

const query = migrationQuery.extend({ approval: z.string().max(60).optional() });

type Deps = FileDeps & { store: Pick<Store, 'migrationReports' | 'migrations'> };

/** The one that was last put to the signers, or else the current figures. */
const findIssued = async (
  { store }: Deps,
  scope: Scope,
  { run, approval }: z.infer<typeof query>,
): Promise<IssuedReconciliation> => {
  const { report } = (await store.migrationReports.read(scope, run)) ?? {};
  if (!report) throw notFound(msg('migration.notFound', { no: run }));
  const all = await store.migrationReports.measured(scope.tenant, run, 'reconciliation');
  const asked = approval ? all.find(({ table }) => table === approval) : newest(all, 'reconciliation');
  const reconciliation = asked?.reconciliation ?? (approval ? undefined : report.reconciliation);
  if (!reconciliation) throw notFound(msg('migration.noReconciliation', { no: run }));
  const record = await store.migrations.get(scope, run);
  const successor = record && (await store.migrations.successorOf(record));
  const isReplaced = successor !== undefined && hasBegunLoad(successor);
  return {
    report,
    reconciliation,
    hash: reconciliationHash(reconciliation),
    approval: report.approvals.find(({ no }) => no === asked?.table),
    signOff: record && signOffCaveat(record),
    isSuperseded: isReplaced || report.state === 'aborted' || report.state === 'rolled-back',
  };
};

const textOf = (cell: Cell): string =>
  typeof cell === 'string' ? cell : [cell.text, cell.note].filter(Boolean).join(' · ');

const workbookOf = (
  { reconciliation, approval }: IssuedReconciliation,
  { lang, kind, no, status, facts, proof }: PrintedDocument,
) => {
  const [t, fmt, reader] = [reconciliationMessages(lang), formatter(lang), readerOf(lang)];
  const signatures = (approval?.signatures ?? []).filter((one) => !one.void && one.verdict === 'approve');
  const cover = [
    ...[[no, status], ...facts, ...proof.facts].map((row) => row.map(textOf)),
    ...signatures.map(({ by, at }) => [t('signed'), `${by.name} · ${fmt.at(at)}`]),
    ...limitsIn(reconciliation, reader).map((line) => [t('limits'), line]),
    ...differencesIn(reconciliation, reader).map((line) => [t('differences'), line]),
  ];
  const tables = reconciliationTables(reconciliation, reader).map((table) => ({
    ...table,
    name: table.title,
  }));
  return xlsxOf([{ name: kind, headings: [kind, ''], rows: cover }, ...tables].map(sheetOf));
};

/** GET /exports/reconciliation.pdf?run=M-1001[&approval=NO][&lang=en], and `.xlsx`, `.html` and `.json`. */
export const reconciliationFile =
  (format: (typeof reconciliationFormats)[number], deps: Deps): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const asked = readQuery(c, query);
    const { run, lang } = asked;
    const issued = await findIssued(deps, c.var.scope, asked);
    const { reconciliation, hash, report } = issued;
    const { customer } = report;
    const noted = { what: 'migration-report', of: run, rows: reconciliation.rows.length, customer } as const;
    const file = { noted, lang, hash, name: `${run}-reconciliation` };
    const document = (letterhead: Letterhead) => reconciliationDocument(issued, lang, letterhead);
    if (format !== 'xlsx')
      return sendReport(c, { ...file, format, text: canonicalText(reconciliation), document }, deps);
    const letterhead = await loadLetterhead(deps.store, { ...c.var.scope, customer }, lang);
    return sendBytes(
      c,
      await workbookOf(issued, document(letterhead)),
      { ...file, format },
      xlsxType,
      deps.store,
    );
  };
