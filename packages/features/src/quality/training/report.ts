/** The files of controlled documents and training. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { textHash } from '@perennial/domain/platform/hash/text';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { dayAt, startOfDay } from '@perennial/domain/time/china';
import { heading, text as textCell } from '@perennial/feature-kit/report/cells';
import {
  type FileDeps,
  langParameter,
  type ReportFormat,
  reportFormats,
  sendBytes,
  sendReport,
} from '@perennial/feature-kit/report/report-file';
import { csvOf, xlsxOf, xlsxType } from '@perennial/feature-kit/report/tables';
import { readQuery } from '@perennial/service-kit/body';
import type { Context } from 'hono';
import { z } from 'zod';
import { defineReport } from '../../report.ts';
import type { Store } from '../../store.ts';
import { findDocument, findRevision, textOf } from '../document/queries/content.ts';
import { asOf } from '../document/rules/steps.ts';
import { inEffectAt, shownOf } from '../document/rules.ts';
import { trainingMessages } from './messages.ts';
import { competenceQuery } from './model.ts';
import { loadCertificate } from './queries/certificate.ts';
import { competenceOn } from './queries/facts.ts';
import { certificateDocument, revisionDocument } from './report/printed.ts';
import { linesOf, tableOf } from './report/table.ts';

type Env = { Variables: { scope: Scope } };
type Deps = Pick<FileDeps, 'print'> & { store: Store; now: () => number };

const documentQuery = z.strictObject({
  no: z.string().max(40),
  revision: z.string().max(10).optional(),
  lang: langParameter,
});
const certificateQuery = z.strictObject({ record: z.string().max(200), lang: langParameter });
const tableQuery = competenceQuery.extend({ lang: langParameter });

const revisionFile = async (c: Context<Env>, format: ReportFormat, deps: Deps): Promise<Response> => {
  const [{ scope }, { store }, now] = [c.var, deps, deps.now()];
  const { no, revision: number, lang } = readQuery(c, documentQuery);
  const found = await findDocument(store, scope, no, now);
  const revision = number === undefined ? shownOf(found) : findRevision(found, number);
  const text = await textOf(store, scope, found, revision);
  const noted = { what: 'document', of: `${found.no}-r${revision.number}`, rows: 1 } as const;
  const document = () => revisionDocument(found, revision, text, { lang, now });
  return sendReport(c, { text: '', hash: revision.content.sha256, format, lang, noted, document }, deps);
};

const certificateFile = async (c: Context<Env>, format: ReportFormat, deps: Deps): Promise<Response> => {
  const [{ scope }, { store }, now] = [c.var, deps, deps.now()];
  const { record: id, lang } = readQuery(c, certificateQuery);
  const { certificate, person, text } = await loadCertificate(store, scope, id, now);
  const hash = textHash(text);
  const noted = {
    what: 'certificate',
    of: certificate.record.id,
    rows: 1,
    ...(person.customer && { customer: person.customer }),
  } as const;
  const document = () => certificateDocument(certificate, hash, lang);
  return sendReport(c, { text, hash, format, lang, noted, document }, deps);
};

const tableTypes = {
  xlsx: xlsxType,
  csv: 'text/csv; charset=utf-8',
  json: 'application/json; charset=utf-8',
};

const tableFile = async (c: Context<Env>, format: keyof typeof tableTypes, deps: Deps): Promise<Response> => {
  const [{ scope }, { store }, now] = [c.var, deps, deps.now()];
  const { lang, date = dayAt(now), item, ...filter } = readQuery(c, tableQuery);
  const at = Math.min(now, startOfDay(date) + dayMs - 1);
  const { items } = await store.documents.list(vendorOf(scope));
  const inEffect = new Map(items.map((one) => [one.no, inEffectAt(asOf(one, now), at)?.number]));
  // A document's number also finds the courses that taught it.
  const lines = linesOf(date, await competenceOn(store, scope, now, { date, ...filter }), (no) =>
    inEffect.get(no),
  ).filter(({ course, document }) => item === undefined || item === course || item === document);
  const json = JSON.stringify({ date, items: lines });
  const [headings = [], ...rows] = tableOf(lines, lang);
  const sheet = () => ({
    sheet: trainingMessages(lang)('print.sheet', { date }),
    data: [
      headings.map((title) => heading(String(title))),
      ...rows.map((row) =>
        row.map((value) => (typeof value === 'number' ? { value, type: Number } : textCell(value))),
      ),
    ],
  });
  const bytes =
    format === 'xlsx'
      ? await xlsxOf([sheet()])
      : new TextEncoder().encode(
          format === 'json' ? json : csvOf([headings, ...rows].map((row) => row.map(String))),
        );
  const customer = scope.customer ?? filter.customer;
  const noted = {
    what: 'training',
    of: `training-${date}`,
    rows: lines.length,
    ...(customer && { customer }),
  } as const;
  return sendBytes(c, bytes, { noted, format, lang, hash: textHash(json) }, tableTypes[format], store);
};

export const reports = [
  ...defineReport('document', ['pdf', 'html'], (format, deps) => (c) => revisionFile(c, format, deps)),
  ...defineReport('certificate', reportFormats, (format, deps) => (c) => certificateFile(c, format, deps)),
  ...defineReport('training', ['xlsx', 'csv', 'json'], (format, deps) => (c) => tableFile(c, format, deps)),
];
