import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { numberedQuery, reportFormats, sendReport } from '@perennial/feature-kit/report/report-file';
import type { Letterhead } from '@perennial/report-layout/page/model';
import { upgradeDocument } from '@perennial/report-layout/upgrade-report/document';
import { readQuery } from '@perennial/service-kit/body';
import { defineReport } from '../../report.ts';
import { loadUpgradeReport } from './queries/report.ts';

/** GET /exports/upgrade.pdf?no=U-1001[&lang=en], and `.html` and `.json`. */
export const reports = defineReport('upgrade', reportFormats, (format, deps) => async (c) => {
  const { scope } = c.var;
  const { no, lang } = readQuery(c, numberedQuery);
  const report = await loadUpgradeReport(deps.store, scope, no);
  const text = canonicalText(report);
  const hash = textHash(text);
  const noted = {
    what: 'upgrade-report',
    of: no,
    rows: report.reported.length,
    ...(scope.customer && { customer: scope.customer }),
  } as const;
  const document = (letterhead: Letterhead) => upgradeDocument(report, hash, lang, letterhead);
  return sendReport(c, { text, hash, format, lang, noted, document }, deps);
});
