import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { heading, money, text } from '@perennial/feature-kit/report/cells';
import {
  type FileDeps,
  reportFormats,
  sendBytes,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { xlsxOf, xlsxType } from '@perennial/feature-kit/report/tables';
import type { Locale } from '@perennial/messages/translate';
import { readQuery } from '@perennial/service-kit/body';
import type { Handler } from 'hono';
import { defineReport, type ReportDeps } from '../../report.ts';
import type { Store } from '../../store.ts';
import { accountMessages } from './messages.ts';
import type { LoadedStatement } from './model.ts';
import { receivablesOf } from './queries/balances.ts';
import { ageingRows, amountColumns } from './report/ageing.ts';
import { statementDocument } from './report/document.ts';
import { accountHeadings, accountNotes, accountRows, payeeLines } from './report/lines.ts';
import { loadStatement, statementInput } from './report/load.ts';

const statementFormats = [...reportFormats, 'xlsx'] as const;

const sheetOf = ({ statement, state, hash, payee, paidSince, works }: LoadedStatement, lang: Locale) => {
  const { vendorName = '', customerName, contract, period, currency } = statement;
  const t = accountMessages(lang);
  return {
    sheet: t('title'),
    columns: [14, 44, 26, 18, 18].map((width) => ({ width })),
    data: [
      [contract, customerName, period.name, currency, t(`state.${state}`)].map(heading),
      accountHeadings(lang).map(heading),
      ...accountRows({ ...statement, works }, lang).map(({ date, item, about = '', amount, balance }) => [
        { value: new Date(date), type: Date, format: 'yyyy-mm-dd' },
        text(item),
        text(about),
        amount === undefined ? null : money(amount, currency),
        money(balance, currency),
      ]),
      [text(t('payee')), text(vendorName)],
      [text(t('payer')), text(customerName)],
      ...[...payeeLines(payee, lang), ...accountNotes({ ...statement, paidSince }, lang), t('lead')].map(
        (note) => [text(note)],
      ),
      [text('SHA-256'), text(hash)],
    ],
  };
};

/** GET /exports/statement.pdf?contract=ID[&period=…][&lang=en], or `?no=ST-1001`. Also `.html`, `.json` and `.xlsx`. */
const statementExport =
  (
    format: (typeof statementFormats)[number],
    deps: FileDeps & { store: Pick<Store, 'accounts'> },
  ): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { lang, ...key } = readQuery(c, statementInput);
    const loaded = await loadStatement(deps.store, c.var.scope, key);
    const { contract, period, customer, lines } = loaded.statement;
    const noted = {
      what: 'statement',
      of: loaded.no ?? `${contract}.${period.name}`,
      rows: lines.length,
      customer,
    } as const;
    if (format === 'xlsx')
      return sendBytes(
        c,
        await xlsxOf([sheetOf(loaded, lang)]),
        { ...loaded, noted, format, lang },
        xlsxType,
        deps.store,
      );
    return sendReport(
      c,
      {
        ...loaded,
        format,
        lang,
        noted,
        document: (letterhead) => statementDocument(loaded, lang, letterhead),
      },
      deps,
    );
  };

/** GET /exports/receivables.xlsx[?lang=en] */
const receivablesExport =
  (format: 'xlsx', { store, now }: ReportDeps): Handler<{ Variables: { scope: Scope } }> =>
  async (c) => {
    const { lang } = readQuery(c, statementInput.pick({ lang: true }));
    const receivables = await receivablesOf(store, c.var.scope, now());
    const t = accountMessages(lang);
    const amounts = amountColumns(lang);
    const headings = [t('customer'), t('currency'), ...amounts.map((column) => column.heading)];
    const rows = ageingRows(receivables, lang).map((row) => [
      text(row.name),
      text(row.currency),
      ...amounts.map(({ amountOf }) => money(amountOf(row), row.currency)),
    ]);
    const sheet = {
      sheet: t('receivables'),
      columns: headings.map((_, i) => ({ width: i === 0 ? 36 : 16 })),
      data: [headings.map(heading), ...rows],
    };
    const noted = { what: 'receivables', of: 'receivables', rows: rows.length } as const;
    const hash = textHash(canonicalText(receivables));
    return sendBytes(c, await xlsxOf([sheet]), { noted, format, lang, hash }, xlsxType, store);
  };

export const reports = [
  ...defineReport('statement', statementFormats, statementExport, 'account.export'),
  ...defineReport('receivables', ['xlsx'], receivablesExport, 'receivable.read'),
];
