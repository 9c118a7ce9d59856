/** Lays a year out as files. `year.json` lists them all with their hashes. */

import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { extname } from 'node:path';
import { vendorOf } from '@perennial/domain/scope/rules';
import { documentPage } from '@perennial/report-layout/page/page';
import { withSummaries } from '@perennial/report-layout/page/summaries';
import { isDamaged } from '@perennial/store/platform/attachment/content';
import type { BundleFile } from '../../../platform/audit/bundle/tiles.ts';
import type { StoredFile } from '../../../platform/audit/bundle/write.ts';
import { indexDocument, type Listed } from './index-page.ts';
import { type ExportedYear, type Item, workbookPath } from './item.ts';
import { paperSources } from './papers.ts';
import { type PrintDeps, pdfOf } from './pdfs.ts';
import { signaturesOf } from './proofs.ts';
import { yearRecords } from './records.ts';
import { reportSources } from './reports.ts';
import { revalidations } from './revalidations.ts';

export const fileOf = (path: string, text: string): BundleFile => ({ path, bytes: Buffer.from(text) });

/** Any other type, such as HTML or a program, must not open on a click. */
const openable = /^\.(pdf|png|jpe?g|gif|webp|txt|md|log|csv|json|docx|xlsx|pptx|zip)$/i;

/** These may have thousands of pages, which go without their own copy of the logo. */
const numerous: readonly Item['folder'][] = ['changes', 'documents', 'certificates'];

const listed = async (of: ExportedYear, item: Item, deps: PrintDeps): Promise<Listed> => {
  const base = `${item.folder}/${item.name}`;
  return {
    item,
    path: `${base}.json`,
    page: `${base}.html`,
    pdf: await pdfOf(of, item, deps),
    signatures: await signaturesOf(of, item),
    // An uploaded name never becomes a path.
    attachments: (item.attachments ?? []).map(({ sha256, name = sha256 }) => ({
      sha256,
      name,
      path: `files/${sha256}${openable.test(extname(name)) ? extname(name).toLowerCase() : '.bin'}`,
    })),
  };
};

export type Contents = {
  entries: Listed[];
  files: BundleFile[];
  stored: StoredFile[];
  manifestHash: string;
  streams: string[];
};

export const contentsOf = async (of: ExportedYear, deps: PrintDeps): Promise<Contents> => {
  const { store, scope, year, period, until } = of;
  const { items, totals, streams } = await yearRecords(of);
  for (const source of [...paperSources, ...reportSources, revalidations]) items.push(...(await source(of)));
  const entries: Listed[] = [];
  for (const item of items) entries.push(await listed(of, item, deps));

  const totalsFile = fileOf('totals.json', JSON.stringify(totals, null, 2));
  const index = indexDocument(of, entries, totals, hash('sha256', totalsFile.bytes));
  const { issuer } = of.letterhead;
  const files = [
    fileOf('index.html', await documentPage(index, { embedFonts: false, issuer })),
    totalsFile,
    {
      path: 'verify_year.py',
      bytes: await readFile(new URL('../../../platform/audit/bundle/verify_year.py', import.meta.url)),
    },
  ];
  for (const { item, path, page, pdf } of entries) {
    files.push(fileOf(path, item.text));
    if (pdf) files.push(pdf);
    if (item.workbook) files.push({ path: workbookPath(item), bytes: Buffer.from(item.workbook) });
    if (!item.document) continue;
    const printed = await withSummaries(item.document, (no) => store.approvals.get(scope, no));
    const logo = numerous.includes(item.folder) ? undefined : issuer.logo;
    files.push(fileOf(page, await documentPage(printed, { embedFonts: false, issuer: { ...issuer, logo } })));
  }
  const attached = new Map(
    entries.flatMap(({ attachments }) => attachments.map(({ path, sha256 }) => [path, sha256] as const)),
  );
  const manifest = {
    year: year.id,
    from: period.from,
    until,
    /** What falls due before this counts in the year. Null in the last one, which takes what is due after the term. */
    dueBefore: year.to < of.contract.to ? period.to : null,
    files: Object.fromEntries([
      ...files.map(({ path, bytes }) => [path, hash('sha256', bytes)]),
      ...attached,
    ]),
    /** The log recorded these before the export. */
    finalised: entries
      .filter(({ item, signatures }) => item.stream || signatures.length > 0)
      .map(({ path }) => path),
  };
  const manifestFile = fileOf('year.json', JSON.stringify(manifest, null, 2));
  return {
    entries,
    streams,
    files: [manifestFile, ...files],
    stored: [...attached].map(([path, sha256]) => ({
      path,
      sha256,
      read: async () => {
        try {
          return (await store.attachments.get(vendorOf(scope), sha256))?.bytes;
        } catch (error) {
          // The download has begun. The manifest lists the file, so the verifier fails and names it.
          if (isDamaged(error)) return undefined;
          throw error;
        }
      },
    })),
    manifestHash: hash('sha256', manifestFile.bytes),
  };
};
