import { documentPage } from '@perennial/report-layout/page/page';
import { withSummaries } from '@perennial/report-layout/page/summaries';
import type { IntakeDeps } from '../../../api-deps.ts';
import type { BundleFile } from '../../../platform/audit/bundle/tiles.ts';
import type { ExportedYear, Item } from './item.ts';

export type PrintDeps = Pick<IntakeDeps, 'print' | 'logger'>;

/** A host without a working browser must still export its evidence. The index then names each missing PDF. */
export const pdfOf = async (
  { store, scope, letterhead: { issuer } }: ExportedYear,
  { folder, name, document, needsPdf }: Item,
  { print, logger }: PrintDeps,
): Promise<BundleFile | undefined> => {
  if (!needsPdf || !document || !print) return undefined;
  const printed = await withSummaries(document, (no) => store.approvals.get(scope, no));
  const page = await documentPage(printed, { issuer });
  const path = `${folder}/${name}.pdf`;
  try {
    return { path, bytes: Buffer.from(await print(page)) };
  } catch (err) {
    logger.error({ err, path }, 'failed to print a PDF of a year bundle; check CHROMIUM_PATH');
    return undefined;
  }
};
