import type { QuarterlyReportActivities } from '@perennial/definitions/contracts/quarterly-report/contract';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { askForReview } from './ask-for-review.ts';
import type { ReportDeps } from './deps.ts';
import { endReview } from './end-review.ts';

/** Of one look; the next one, an hour later, finds the others. */
const atOnce = 200;

export const reportActivities = (deps: ReportDeps): QuarterlyReportActivities => ({
  dueReports: async () => {
    const displayOf = vendorDisplays(deps);
    const due = await deps.quarterlyReports.due(atOnce);
    return Promise.all(due.map(async (report) => ({ ...report, display: await displayOf(report.tenant) })));
  },
  askForReview: askForReview(deps),
  endReview: endReview(deps),
});
