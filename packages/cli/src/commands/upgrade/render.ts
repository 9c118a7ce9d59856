import { adviceOf } from '@perennial/cli-kit/files/plan';
import { locale, named, t, timeZone } from '@perennial/cli-kit/language';
import {
  formatDuration,
  formatTime,
  joined,
  labelled,
  lines,
  paragraphs,
  shortHash,
} from '@perennial/cli-kit/output/format';
import { hiddenRows } from '@perennial/cli-kit/output/live';
import { facts, heading, type Row, table } from '@perennial/cli-kit/output/table';
import type {
  SiteCounts,
  SiteOutcome,
  SiteProgress,
  SiteUpgrade,
  SiteUpgradeDetail,
  Upgrade,
  UpgradeCheck,
  UpgradeDetail,
  UpgradeReport,
  UpgradeWarnings,
  WriterHold,
} from '@perennial/client/client';
import { shownWaveState } from '@perennial/domain/delivery/upgrade/run/pending/rules';
import { isRollingBack, siteLabel } from '@perennial/domain/delivery/upgrade/site/rules';
import { holdText } from '@perennial/domain/delivery/upgrade/writer-hold/text';
import { oneLine, withoutControls } from '@perennial/domain/text/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { withEmergencyMark, withPresetName } from '@perennial/messages/platform/signers';
import { componentsText } from '../release/render.ts';
import { attemptsText } from './attempts.ts';
import {
  awaitedText,
  awaitedWindow,
  blockerLine,
  offlineLines,
  siteBlockersText,
  stallLines,
  stallText,
  upgradeBlockersText,
  windowText,
} from './blockers.ts';
import { copyText, lossText } from './loss.ts';
import { manualResultText } from './tasks.ts';

const releaseText = ({ release }: Upgrade): string => `${release.product} ${release.version}`;

const postponedText = (at: string): string =>
  t('upgrade.postponedTo', { time: `${formatTime(at)} (${timeZone()})` });

export const doneText = ({ done, total }: SiteCounts): string => `${done}/${total}`;

export const upgradesTable = (runs: Upgrade[]): string =>
  table(
    runs.map((run) => ({
      no: run.no,
      state: named('runState', run.state),
      phase: named('upgradePhase', run.phase),
      release: releaseText(run),
      sites: doneText(run.sites),
      title: run.title,
      blockers: run.blockers.map(blockerLine).join('; '),
    })),
  );

/** The warnings of a plan's validation, which the signers must weigh. */
const warningsSheet = (warnings: UpgradeWarnings | undefined): string =>
  warnings?.items.length
    ? lines(
        t('upgrade.warnings', { hash: shortHash(warnings.planHash) }),
        ...warnings.items.map((one) => oneLine(`- ${adviceOf(one)}`)),
        hiddenRows(warnings.total - warnings.items.length),
      )
    : '';

/** `active`: the sites in progress, which may have blockers of their own. */
export const upgradeSheet = (run: UpgradeDetail, active: readonly SiteProgress[] = []): string => {
  const stalls = lines(...stallLines(active));
  const blockers = lines(upgradeBlockersText(run), ...active.map((site) => siteBlockersText(run.no, site)));
  return paragraphs(
    lines(...offlineLines(active)),
    facts({
      no: run.no,
      title: run.title,
      state: named('runState', run.state),
      phase: named('upgradePhase', run.phase),
      release: releaseText(run),
      risk: named('riskClass', run.risk),
      author: run.author.name,
      plan: `${shortHash(run.planHash)} v${run.planVersion}`,
      created: formatTime(run.openedAt),
      rehearsalDowntime: formatDuration(run.rehearsedMs),
      noticeEnds: formatTime(run.noticeUntil),
      sites: doneText(run.sites),
    }),
    table(
      run.waves.map(({ number, name, state, sites }) => ({
        wave: number,
        name,
        state: named('waveState', shownWaveState({ state, sites })),
        done: sites.done,
        pending: sites.open,
        rolledBack: sites['rolled-back'],
        skipped: sites.skipped,
        failed: sites.failed,
      })),
    ),
    lines(
      ...(run.postponed ?? []).map((one) =>
        oneLine(`… ${labelled(siteLabel(one), postponedText(one.startsAt))}`),
      ),
    ),
    // Once the plan is signed, only the report has them.
    !run.approvals.some(
      ({ gate, state, planHash }) => gate === 'plan' && state === 'executing' && planHash === run.planHash,
    ) && warningsSheet(run.warnings),
    stalls && lines(heading('stalled'), stalls),
    blockers && lines(heading('actionRequired'), blockers),
  );
};

/** The first columns of a site's row. Wave 0 is the rehearsal. */
const siteRow = ({ wave, site, siteName, customer, state }: SiteUpgrade | SiteOutcome): Row => ({
  wave: wave === 0 ? named('upgradePhase', 'rehearsal') : wave,
  site: joined(' ', site, siteName !== site && siteName),
  customer,
  state: named('siteState', state),
});

const downtimeOf = ({ downSince, downtimeMs }: SiteUpgrade | SiteOutcome): string =>
  downSince
    ? t('upgrade.since', { time: formatTime(downSince).slice('2026-01-05 '.length) })
    : formatDuration(downtimeMs);

/** Why a site is not on the new version. The rollback that ends every rehearsal needs no mention. */
const reasonOf = (site: SiteUpgrade): string | false | undefined => {
  const window = awaitedWindow(site);
  return (
    site.blockers.map(blockerLine).join('; ') ||
    stallText(site) ||
    awaitedText(site) ||
    (site.postponedTo && postponedText(site.postponedTo)) ||
    (window && windowText(window)) ||
    (site.outcome !== 'done' && site.rollback?.cause !== 'rehearsed' && site.rollback?.reason)
  );
};

export const sitesTable = (sites: SiteUpgrade[]): string =>
  table(
    sites.map((site) => ({
      ...siteRow(site),
      stage:
        !site.outcome &&
        named('siteStage', site.heldRollback || isRollingBack(site) ? 'rollback' : site.stage),
      version: `${site.from} → ${site.to}`,
      downtime: downtimeOf(site),
      reason: reasonOf(site),
    })),
  );

const maxDetailLines = 60;

/** The table has only the start of a failed check's evidence, without the rows that differ. */
const failureDetails = ({ steps, evidence }: SiteUpgradeDetail): string[] => {
  const checks = evidence.filter(({ what }) => !/^(run|undo) /.test(what)).flatMap(({ results }) => results);
  return steps.flatMap((step) => {
    const whole = checks.findLast(({ id, verdict }) => id === step.id && verdict === 'failed')?.evidence;
    if (step.verdict !== 'failed' || !whole || whole === step.evidence) return [];
    const all = withoutControls(labelled(step.id, whole)).split('\n');
    return lines(...all.slice(0, maxDetailLines), hiddenRows(Math.max(0, all.length - maxDetailLines)));
  });
};

/** A step and its `undo` have one id. The product file calls the `undo` of `stop` `start`. */
const stepName = ({ steps }: SiteUpgrade, { id, stage, at }: SiteUpgrade['steps'][number]): string => {
  const first = steps.find((one) => one.id === id && one.stage === 'drain');
  if (id !== 'stop' || !first || stage === 'drain') return id;
  if (stage !== 'rollback') return 'start';
  return first.undoneAt === at ? 'stop, start' : id;
};

const sourceOf = ({
  reported,
  warning,
}: Pick<SiteUpgrade['steps'][number], 'reported' | 'warning'>): string => {
  const m = manualStepMessages(locale());
  if (reported) return m('reportedBy', { name: reported.by.name });
  // A warning may say that nothing could be measured.
  return warning ? '' : m('measured');
};

const manualText = ({ site, manual }: SiteOutcome): string => {
  if (!manual) return '';
  const { measured, reported, results } = manual;
  return lines(
    labelled(site, manualStepMessages(locale())('counts', { measured, reported })),
    ...results.map(manualResultText),
  );
};

const writerHoldText = (site: string, hold: WriterHold): string => {
  const { period, details } = holdText(hold, locale(), (at) => formatTime(at));
  return lines(`${site}  ${period}`, ...details.map((line) => `  - ${oneLine(line)}`));
};

export const siteSheet = (site: SiteUpgrade | SiteUpgradeDetail): string =>
  paragraphs(
    sitesTable([site]),
    table(
      site.steps.map((step) => ({
        stage: named('siteStage', step.stage),
        check: stepName(site, step),
        result: step.warning ? t('upgrade.warning') : named('verdict', step.verdict),
        ...(site.steps.some(({ reported }) => reported) && { source: sourceOf(step) }),
        evidence: step.evidence,
      })),
    ),
    ...('evidence' in site ? failureDetails(site) : []),
    site.rollback?.loss &&
      (site.rollback.loss.backup ?? site.rollback.endedAt) &&
      lossText(site.rollback.endedAt ? 'discarded' : 'held', site.site, site.rollback.loss),
    lines(...(site.safetyCopies ?? []).map((copy) => copyText(site.site, copy))),
    ...(site.writerHolds ?? []).map((hold) => writerHoldText(site.site, hold)),
    siteBlockersText(site.upgrade, site),
  );

/** The whole output of each step and check. */
export const outputSheet = ({ evidence }: SiteUpgradeDetail): string =>
  paragraphs(
    ...evidence.flatMap(({ at, what, results }) =>
      results.map((one) =>
        lines(
          `== ${formatTime(at)} ${what} · ${labelled(one.id, named('verdict', one.verdict))}`,
          one.reported && oneLine(sourceOf(one)),
          withoutControls(one.evidence),
        ),
      ),
    ),
  );

/** What the verdict on a site's data covers. */
const comparisonLines = ({ site, rollback, comparison, coverage, state, manual }: SiteOutcome): string[] => {
  const evidence = (state === 'done' ? comparison : rollback?.comparison)?.evidence;
  if (!evidence) return [];
  const covered = coverage?.sentences ?? [
    manual ? manualStepMessages(locale())('notCovered') : t('upgrade.notSurveyed'),
  ];
  return [oneLine(labelled(site, evidence)), ...covered.map((line) => `  - ${oneLine(line)}`)];
};

/** What `upgrade plan` prints. */
export const scheduleSheet = ({ waves, components }: UpgradeCheck): string =>
  lines(
    table(
      waves.map(({ number, name, earliest, sites }) => ({
        wave: number,
        name,
        firstSiteAt: formatTime(earliest?.firstAt),
        lastSiteAt: formatTime(earliest?.lastAt),
        sites: sites.join(', '),
      })),
    ),
    t('upgrade.earliest', { zone: timeZone() }),
    componentsText(components),
  );

export const upgradeReportSheet = (report: UpgradeReport): string => {
  const { attempted, verified, successPct } = report.rollbacks;
  const partial = report.reported.filter(
    ({ rollback, coverage }) => rollback?.verdict === 'passed' && coverage?.isComplete === false,
  ).length;
  const { losses = [], safetyCopies = [], writerHolds = [] } = report;
  return paragraphs(
    facts({
      no: report.no,
      title: report.title,
      result: named('runState', report.state),
      plan: `${report.planHash} v${report.planVersion}`,
      author: report.author.name,
      created: formatTime(report.openedAt),
      ended: formatTime(report.endedAt),
      timeZone: timeZone(),
      sites: doneText(report.sites),
      rollbacks:
        attempted === 0
          ? 0
          : joined(
              ' ',
              t('upgrade.rollbacks', { attempted, verified }),
              successPct !== null && `(${successPct} %)`,
              partial > 0 && t('upgrade.partlyCovered', { count: partial }),
              losses.length > 0 && t('upgrade.lossy', { count: losses.length }),
            ),
    }),
    table(
      [report.rehearsal ?? [], report.reported, report.staging ?? []].flat().map((site) => ({
        ...siteRow(site),
        ...(site === report.staging && { wave: t('upgrade.staging') }),
        version: site.version ?? t('upgrade.unknownVersion'),
        downtime: downtimeOf(site),
        rollback: site.rollback && labelled(named('verdict', site.rollback.verdict), site.rollback.reason),
      })),
    ),
    ...report.reported.map(attemptsText),
    ...losses.map((loss) => lossText('discarded', loss.site, loss)),
    lines(...safetyCopies.map((copy) => copyText(copy.site, copy))),
    ...writerHolds.map((hold) => writerHoldText(hold.site, hold)),
    table(
      report.approvals.map(({ no, state, planHash, signatures, preset, emergencyReview }) => ({
        no,
        state: withEmergencyMark(
          withPresetName(named('approvalState', state), locale(), preset),
          locale(),
          emergencyReview,
        ),
        plan: shortHash(planHash),
        signatures: signatures.map(({ by, role }) => `${by.name} (${named('role', role)})`).join(', '),
      })),
    ),
    ...report.warnings.map(warningsSheet),
    lines(...report.reported.flatMap(comparisonLines)),
    ...[report.rehearsal ?? [], report.reported].flat().map(manualText),
  );
};
