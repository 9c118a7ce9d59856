/** The finalised reports of a year, each with the exact text that was signed. */

import { periodDates } from '@perennial/domain/contracts/attainment/period';
import { textHash } from '@perennial/domain/platform/hash/text';
import { migrationDocument } from '@perennial/report-layout/migration-report/document';
import { withNotice } from '@perennial/report-layout/quarterly-report/correction';
import { quarterlyDocument } from '@perennial/report-layout/quarterly-report/document';
import { approvalFor } from '@perennial/store/platform/approval/find';
import { assessmentDocument } from '../../../prevention/assessment/report/document.ts';
import { assessmentText } from '../../../prevention/assessment/rules/report.ts';
import { assessmentSubject } from '../../../prevention/assessment/rules.ts';
import { drillDocument } from '../../../prevention/drill/report/document.ts';
import { planApproval, reportApproval } from '../../../prevention/drill/rules/approvals.ts';
import { healthCheckDocument } from '../../../prevention/health-check/report/document.ts';
import { reportText } from '../../../prevention/health-check/rules/report.ts';
import { healthCheckSubject } from '../../../prevention/health-check/rules.ts';
import { securityTexts } from '../../../prevention/protection/messages.ts';
import { annualDocument } from '../../annual-review/report/document.ts';
import { annualReviewSubject, reportOf } from '../../annual-review/rules.ts';
import { type ExportedYear, fromEvidence, type Item } from './item.ts';
import { withPage } from './pages/page.ts';
import { securityReviewPage } from './pages/security-review.ts';
import { renewals } from './renewals.ts';

const folder = 'reports';

const quarterly = async ({ store, scope, contract: { id }, year, lang }: ExportedYear): Promise<Item[]> => {
  const items: Item[] = [];
  for (const period of await store.quarterlyReports.sealedPeriods(scope, id)) {
    const { from, to } = periodDates(period);
    const found =
      from <= year.to &&
      year.from <= to &&
      (await store.quarterlyReports.read(scope, { contract: id, period }));
    if (!found || found.sealedAt === undefined) continue;
    const { text, hash, report, sealedAt, review } = found;
    const approval = review && (await store.approvals.get(scope, review.approval));
    const titles = await store.quarterlyReports.titles(scope, report);
    const document = withNotice(
      quarterlyDocument(report, { hash, sealedAt, approval, titles }, lang),
      await store.reportStanding(scope, id, period),
    );
    items.push({
      folder,
      name: period,
      text,
      document,
      stream: `quarterly-report/${id}.${period}`,
      subject: `contract/${id}`,
      record: `${id}.${period}`,
    });
  }
  return items;
};

const annual = async ({ store, scope, contract, year, lang }: ExportedYear): Promise<Item[]> => {
  const { items } = await store.annualReviews.list(scope, { contract: contract.id });
  const found: Item[] = [];
  for (const review of items) {
    const [{ no, text, hash, signers }, report] = [review, reportOf(review)];
    if (signers.length === 0 || report.year.id !== year.id) continue;
    const titles = await store.quarterlyReports.titles(scope, report);
    const document = withNotice(
      annualDocument({ review, report, text, hash, titles }, lang),
      await store.reportStanding(scope, contract.id, no),
    );
    found.push({ folder, name: no, subject: `${annualReviewSubject}/${no}`, text, document });
  }
  return found;
};

const healthChecks = (of: ExportedYear): Promise<Item[]> =>
  fromEvidence(of, 'health-check', async (no) => {
    const check = await of.store.healthChecks.get(of.scope, no);
    if (!check) return undefined;
    const text = reportText(check);
    return {
      folder,
      name: no,
      subject: `${healthCheckSubject}/${no}`,
      text,
      document: healthCheckDocument(check, textHash(text), of.lang, of.letterhead),
    };
  });

const assessments = (of: ExportedYear): Promise<Item[]> =>
  fromEvidence(of, 'assessment', async (no) => {
    const found = await of.store.assessments.get(of.scope, no);
    if (!found) return undefined;
    const text = assessmentText(found);
    return {
      folder,
      name: no,
      subject: `${assessmentSubject}/${no}`,
      text,
      document: assessmentDocument(found, textHash(text), of.lang, of.letterhead),
    };
  });

const drills = (of: ExportedYear): Promise<Item[]> =>
  fromEvidence(of, 'drill', async (no) => {
    const drill = await of.store.drills.get(of.scope, no);
    if (!drill?.report) return undefined;
    const { text, hash } = drill.report;
    const approvals = await Promise.all(
      [planApproval(drill), reportApproval(drill, hash)].map((one) => approvalFor(of.store, one)),
    );
    const document = drillDocument(
      JSON.parse(text),
      hash,
      approvals.filter((one) => one !== undefined),
      of.lang,
      of.letterhead,
    );
    return { folder, name: no, subject: `drill/${no}`, text, document };
  });

const migrations = (of: ExportedYear): Promise<Item[]> =>
  fromEvidence(of, 'migration', async (no) => {
    const found = await of.store.migrationReports.read(of.scope, no);
    if (found?.sealedAt === undefined) return undefined;
    const { text, hash, report, sealedAt } = found;
    const document = migrationDocument(
      report,
      { hash, sealedAt: new Date(sealedAt).toISOString() },
      of.lang,
      of.letterhead,
    );
    return { folder, name: no, stream: `migration-report/${no}`, text, document };
  });

const securityReviews = (of: ExportedYear): Promise<Item[]> =>
  fromEvidence(of, 'security-review', async (no) => {
    const review = await of.store.securityReviews.get(of.scope, no);
    if (!review) return undefined;
    const { site, openedAt, signedAt, checks } = review;
    const text = JSON.stringify({ no, site, openedAt, signedAt, checks }, null, 2);
    return withPage(
      of,
      { folder, name: no, text, title: securityTexts(of.lang)('review.title', { no }) },
      (fmt) => securityReviewPage(review, fmt),
    );
  });

export const reportSources = [
  quarterly,
  annual,
  renewals,
  healthChecks,
  assessments,
  drills,
  migrations,
  securityReviews,
];
