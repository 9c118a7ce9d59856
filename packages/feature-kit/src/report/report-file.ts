/** A report that leaves as a file: what was hashed, or a document made of it. */

import { createHash } from 'node:crypto';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Locale, locales } from '@perennial/messages/translate';
import type { Letterhead, PrintedDocument } from '@perennial/report-layout/page/model';
import { documentPage } from '@perennial/report-layout/page/page';
import { withSummaries } from '@perennial/report-layout/page/summaries';
import type { PlatformStore } from '@perennial/store/open';
import type { Export } from '@perennial/store/platform/export/port';
import type { Context } from 'hono';
import { z } from 'zod';
import { type LetterheadStore, loadLetterhead } from './letterhead.ts';

export const reportFormats = ['pdf', 'html', 'json'] as const;
export type ReportFormat = (typeof reportFormats)[number];

const types: Record<ReportFormat, string> = {
  pdf: 'application/pdf',
  html: 'text/html; charset=utf-8',
  json: 'application/json; charset=utf-8',
};

/** Renders a page of HTML as PDF. */
export type Print = (page: string) => Promise<Uint8Array<ArrayBuffer>>;

export type FileDeps = {
  store: Pick<PlatformStore, 'exports' | 'approvals'> & LetterheadStore;
  print: Print;
};

export type ReportFile = {
  /** Canonical JSON, and its SHA-256. */
  text: string;
  hash: string;
  document: (letterhead: Letterhead) => PrintedDocument;
  /** What the export log says of it; the file's own hash is added. */
  noted: Pick<Export, 'what' | 'rows' | 'customer'> & { of: string };
  /** The start of the file's name. Default: `noted.of`. */
  name?: string;
  format: ReportFormat;
  lang: Locale;
};

const bytesOf = async (
  scope: Scope,
  { text, document, format, lang, noted }: ReportFile,
  { store, print }: FileDeps,
): Promise<Uint8Array<ArrayBuffer>> => {
  const encode = (content: string) => new TextEncoder().encode(content);
  // Exactly what was hashed: `sha256sum` of the file is the hash of the report.
  if (format === 'json') return encode(text);
  const letterhead = await loadLetterhead(
    store,
    { ...scope, customer: scope.customer ?? noted.customer },
    lang,
  );
  const printed = await withSummaries(document(letterhead), (no) => store.approvals.get(scope, no));
  const page = await documentPage(printed, { issuer: letterhead.issuer });
  return format === 'html' ? encode(page) : print(page);
};

type Reader = Context<{ Variables: { scope: Scope } }>;

/** Its hash goes into the trail of the report, so that a copy can be checked later; what cannot be noted does not leave. */
export const sendBytes = async (
  c: Reader,
  bytes: Uint8Array<ArrayBuffer>,
  {
    noted,
    format,
    lang,
    hash,
    name = noted.of,
  }: Pick<ReportFile, 'name' | 'noted' | 'lang' | 'hash'> & { format: string },
  type: string,
  { exports }: Pick<PlatformStore, 'exports'>,
): Promise<Response> => {
  const file = createHash('sha256').update(bytes).digest('hex');
  await exports.note(c.var.scope, { ...noted, format, file }, `${noted.what}/${noted.of}`);
  return c.body(bytes, 200, {
    'Content-Type': type,
    'Content-Disposition': `attachment; filename="${name}-${lang}.${format}"`,
    'Cache-Control': 'no-store',
    'X-Report-Hash': hash,
  });
};

export const sendReport = async (
  c: Reader,
  file: ReportFile,
  { store, print }: FileDeps,
): Promise<Response> =>
  sendBytes(c, await bytesOf(c.var.scope, file, { store, print }), file, types[file.format], store);

export const langParameter = z.enum(locales).default('zh-CN');

export const numberedQuery = z.object({ no: z.string().max(40), lang: langParameter });
