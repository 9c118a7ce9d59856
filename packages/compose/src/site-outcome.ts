/** Emails to a customer about the outcome of an upgrade at one of its sites. Tables, accounts and checks are named only in the report. */

import {
  fileCount,
  type Loss,
  losesData,
  type TableLoss,
} from '@perennial/domain/delivery/upgrade/loss/rules';
import type { SafetyCopy } from '@perennial/domain/delivery/upgrade/safety-copy/rules';
import {
  dataCheck,
  hasReports,
  isBackOnOldVersion,
  type SiteEvent,
  type SiteUpgrade,
} from '@perennial/domain/delivery/upgrade/site/rules';
import {
  releaseCheck,
  type Writer,
  type WriterHold,
} from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { formatInstant } from '@perennial/messages/format/time';
import { mailMessages } from '@perennial/messages/mail';
import { english, textsOf } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';
import { hasFindings, notableHolds } from './site-warnings.ts';

type Outcome = 'done' | 'rolled-back' | 'failed' | 'postponed' | 'offline' | 'writers-held' | 'kept';
type Reader = { locale: Locale; timeZone: string };

/** Undefined if the event is no news for the customer, or the site has moved on since. */
export const customerOutcomeOf = (
  { kind, data, at }: SiteEvent,
  record: SiteUpgrade,
): Outcome | undefined => {
  const { wave, outcome, downSince, rollback } = record;
  if (wave === 0 || outcome === 'skipped') return undefined;
  // While a rollback is only held, withdrawing its approval notifies the signers.
  if (kind === 'rollback-withdrawn' && record.approvals?.at(-1)?.state === 'executing') return 'kept';
  if (outcome) return kind === outcome ? outcome : undefined;
  if ((kind === 'blocked' || kind === 'downtime-overdue') && downSince !== undefined) return 'offline';
  if (kind === 'blocked' && data.step === releaseCheck) return 'writers-held';
  return rollback?.cause === 'window' && rollback.endedAt === at ? 'postponed' : undefined;
};

/** The loss of a site that has ended, as counted with its users offline. */
export const finalLossOf = ({ outcome, rollback }: SiteUpgrade): Loss | undefined =>
  outcome && outcome !== 'done' && rollback?.loss && !rollback.reopening && losesData(rollback.loss)
    ? rollback.loss
    : undefined;

/** A lower bound where the database cannot count exactly. */
const lostRecords = ({ counts, written, before, now }: TableLoss): number =>
  Math.max(counts ? counts.added + counts.changed + counts.deleted : 0, written ?? 0, Math.abs(now - before));

const lossParagraph = (loss: Loss, { locale, timeZone }: Reader): string => {
  const t = mailMessages(locale);
  const unknown = textsOf(loss.unknown, loss.messages);
  const later = unknown.filter(({ messageCode }) => messageCode?.startsWith('coverage.later'));
  const records = loss.tables.reduce((sum, table) => sum + lostRecords(table), 0);
  const files = loss.files ? fileCount(loss.files) : 0;
  const period = { from: formatInstant(loss.since, timeZone), to: formatInstant(loss.countedAt, timeZone) };
  const isCounted = records + files > 0;
  return lines(
    t(isCounted ? 'outcome.loss' : 'outcome.lossUncounted', period),
    records > 0 && t('outcome.lostRecords', { count: records }),
    files > 0 && t('outcome.lostFiles', { count: files }),
    loss.addedOnly && t('outcome.lossAddedOnly'),
    isCounted && unknown.length > later.length && t('outcome.lossUnknown'),
    ...later.map((text) => findingIn(locale, text)),
    t('outcome.enterAgain'),
  );
};

/** The caveats after `copy.holdsChanges` say what the copy holds, not what it lacks. */
const copyLine = ({ at, location, caveats }: SafetyCopy, { locale, timeZone }: Reader): string => {
  const t = mailMessages(locale);
  if (location === undefined) return t('outcome.noCopy');
  const hasGaps = caveats.length > 0 && caveats[0] !== english('copy.holdsChanges');
  return lines(
    t('outcome.copy', { at: formatInstant(at, timeZone) }),
    hasGaps && t('outcome.copyIncomplete'),
  );
};

/** Earlier attempts had their own mails. A rollback may also discard what was sent in the period before it. */
const interfacesParagraph = (record: SiteUpgrade, { locale, timeZone }: Reader): string => {
  const t = mailMessages(locale);
  const since = record.stages[0]?.startedAt ?? 0;
  const holds = notableHolds(record).filter(({ to }) => to === undefined || to >= since);
  const has = ({ writers }: WriterHold, state: Writer['state']): boolean =>
    writers.some((one) => one.state === state);
  const periods = holds.filter((hold) => has(hold, 'held') || record.rollback);
  return lines(
    ...periods.map(({ from, to }) =>
      to === undefined
        ? t('outcome.resendLater', { from: formatInstant(from, timeZone) })
        : t('outcome.resend', { from: formatInstant(from, timeZone), to: formatInstant(to, timeZone) }),
    ),
    holds.some((hold) => has(hold, 'gone')) && t('outcome.checkInterfaces'),
  );
};

const causeOf = ({ rollback, steps }: SiteUpgrade): string => {
  if (rollback?.cause !== 'gate') return rollback?.cause ?? 'other';
  const failed = steps.findLast(
    ({ stage, verdict, accepted }) => stage !== 'rollback' && verdict === 'failed' && !accepted,
  );
  if (failed?.id === dataCheck) return 'data';
  return failed?.stage === 'verify' || failed?.stage === 'soak' ? 'check' : 'other';
};

const statusParagraph = (outcome: Outcome, record: SiteUpgrade, reader: Reader): string => {
  const t = mailMessages(reader.locale);
  const { from, rollback, downSince } = record;
  const isBack = outcome === 'rolled-back' || outcome === 'postponed';
  return lines(
    outcome === 'rolled-back' && t('outcome.cause', { cause: causeOf(record) }),
    outcome === 'offline' && t('outcome.takesLonger'),
    outcome === 'failed' &&
      (isBackOnOldVersion(record) ? t('site.version', { version: from }) : t('outcome.versionUnknown')),
    downSince !== undefined && t('outcome.downSince', { at: formatInstant(downSince, reader.timeZone) }),
    t(outcome === 'offline' || outcome === 'failed' ? 'outcome.wait' : 'outcome.carryOn'),
    outcome === 'done' && hasFindings(record) && t('outcome.findings'),
    isBack && rollback?.verdict !== 'passed' && t('outcome.unverified'),
    isBack && t(outcome === 'postponed' ? 'outcome.nextWindow' : 'outcome.nextAttempt'),
  );
};

const factsParagraph = (record: SiteUpgrade, { locale }: Reader): string => {
  const t = mailMessages(locale);
  const { upgrade: no, from, to, downSince, downtimeMs } = record;
  const seconds = Math.floor(downtimeMs / 1_000);
  return lines(
    t('outcome.upgrade', { no, from, to }),
    downSince === undefined &&
      t('outcome.downtime', { minutes: Math.floor(seconds / 60), seconds: seconds % 60 }),
    hasReports(record) && t('outcome.byHand'),
  );
};

export const siteOutcomeText = (outcome: Outcome, record: SiteUpgrade, reader: Reader): NoticeText => {
  const t = mailMessages(reader.locale);
  const { site, from, to, rollback, safetyCopies = [] } = record;
  const loss = finalLossOf(record);
  const copies =
    rollback && outcome !== 'done' ? safetyCopies.filter(({ at }) => at >= rollback.calledAt) : [];
  const headline = t(`outcome.${outcome}`, { site, from, to });
  if (outcome === 'kept') return { subject: headline, text: `${headline}\n` };
  const subject = loss && rollback?.endedAt !== undefined ? t('outcome.withLoss', { headline }) : headline;
  const paragraphs = [
    subject,
    statusParagraph(outcome, record, reader),
    loss && lossParagraph(loss, reader),
    interfacesParagraph(record, reader),
    lines(...copies.map((copy) => copyLine(copy, reader))),
    factsParagraph(record, reader),
  ];
  return { subject, text: `${paragraphs.filter(Boolean).join('\n\n')}\n` };
};
