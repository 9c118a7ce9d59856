import type { UpgradeReport } from '@perennial/domain/delivery/upgrade/report/report';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import type { Answer } from '../page/model.ts';
import { caveat, failure, linesOr, summaryOf } from '../page/sections.ts';
import type { UpgradeFormatter } from './format.ts';

const troubled = ['failed', 'blocked', 'rolling-back', 'rolled-back'];

export const upgradeSummary = (
  report: UpgradeReport,
  { u, l, lang, name, site }: UpgradeFormatter,
): Answer[] => {
  const { state, release, reported, rollbacks, losses, approvals, phases } = report;
  const done = reported.filter((one) => one.state === 'done');
  const left = report.sites.total - done.length;
  const unpassed = reported.reduce(
    (sum, { verdicts }) => sum + verdicts.failed + verdicts.inconclusive + verdicts.skipped,
    0,
  );
  const uncompared = done.filter(({ comparison }) => !comparison || comparison.warning).length;
  const uncovered = reported.filter(({ coverage }) => coverage?.isComplete === false).length;
  const byHand = reported.filter(({ manual }) => manual).length;
  const pending = approvals.filter((one) => one.state === 'pending').length;
  const unreviewed = approvals.filter(
    ({ emergencyReview }) => emergencyReview === 'pending' || emergencyReview === 'overdue',
  ).length;
  const phase = phases.at(-1)?.phase;
  return summaryOf(lang, {
    delivered: [
      u('summary.upgraded', { version: release.version, done: done.length, all: report.sites.total }),
    ],
    problems: linesOr(u(done.length > 0 ? 'summary.noProblems' : 'noSites'), [
      state === 'aborted' && failure(name('runState', state)),
      losses.length > 0 && failure(u('summary.losses', { count: losses.length })),
      rollbacks.attempted > 0 &&
        failure(u('summary.rollbacks', { attempted: rollbacks.attempted, verified: rollbacks.verified })),
      unpassed > 0 && caveat(u('summary.unpassed', { count: unpassed })),
      byHand > 0 && caveat(manualStepMessages(lang)('caveat', { count: byHand })),
      uncovered > 0 && caveat(u('summary.uncovered', { count: uncovered })),
      uncompared > 0 && caveat(u('summary.uncompared', { count: uncompared })),
      ...troubled
        .flatMap((trouble) => reported.filter((one) => one.state === trouble))
        .map((one) => failure(l('labelled', { label: site(one.site), text: name('siteState', one.state) }))),
    ]),
    owed: [layoutMessages(lang)('chargesOnStatement')],
    next: linesOr(l('nothingNext'), [
      state === 'interim' && phase && u('summary.phase', { phase: name('upgradePhase', phase) }),
      pending > 0 && u('summary.pending', { count: pending }),
      unreviewed > 0 && u('summary.unreviewed', { count: unreviewed }),
      left > 0 && u('summary.left', { count: left }),
    ]),
  });
};
