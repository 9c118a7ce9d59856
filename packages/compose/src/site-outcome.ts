/** Emails to a customer about the outcome of an upgrade at one of its sites. */

import { type Loss, losesData } from '@perennial/domain/upgrade/loss/rules';
import { lossLines } from '@perennial/domain/upgrade/loss/text';
import type { SafetyCopy } from '@perennial/domain/upgrade/safety-copy/rules';
import {
  hasReports,
  isBackOnOldVersion,
  type SiteEvent,
  type SiteUpgrade,
} from '@perennial/domain/upgrade/site/rules';
import { openHold, releaseCheck } from '@perennial/domain/upgrade/writer-hold/rules';
import { mailMessages } from '@perennial/messages/mail';
import { manualStepMessages } from '@perennial/messages/manual-step';
import { english, textsOf } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Locale } from '@perennial/messages/translate';
import { formatInstant } from './format.ts';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';
import { hasFindings, holdParagraph, notableHolds } from './site-warnings.ts';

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

const plainCodes = ['coverage.later', 'coverage.laterUnknown', 'site.lossAfterRelease', 'manual.lossUnknown'];

const lossParagraph = (loss: Loss, { locale, timeZone }: Reader): string => {
  const t = mailMessages(locale);
  // Other lines of these two lists can quote a step's output.
  const plain = textsOf(loss.unknown, loss.messages).filter(({ messageCode }) =>
    plainCodes.includes(messageCode ?? ''),
  );
  const counted = [...lossLines({ ...loss, unknown: [], warnings: [] }), ...plain];
  return lines(
    t(
      plain.some(({ messageCode }) => messageCode === 'manual.lossUnknown')
        ? 'outcome.lossUncounted'
        : 'outcome.loss',
      {
        from: formatInstant(loss.since, timeZone),
        to: formatInstant(loss.countedAt, timeZone),
      },
    ),
    ...counted.map((line) => `- ${findingIn(locale, line)}`),
    loss.unknown.length > plain.length && t('outcome.lossUnknown'),
  );
};

const copyParagraph = (
  { at, location, caveats, messages }: SafetyCopy,
  { locale, timeZone }: Reader,
): string => {
  const t = mailMessages(locale);
  if (location === undefined) return t('outcome.noCopy');
  // This caveat ends with a step's output, and may have been stored without its code.
  const notLoaded = english('copy.notLoaded', { detail: '' });
  const notes = textsOf(caveats, messages).map((text) =>
    text.message.startsWith(notLoaded) ? t('outcome.copyNotLoaded') : findingIn(locale, text),
  );
  return lines(t('outcome.copy', { at: formatInstant(at, timeZone) }), ...notes.map((note) => `- ${note}`));
};

const statusParagraph = (outcome: Outcome, record: SiteUpgrade, { locale, timeZone }: Reader): string => {
  const t = mailMessages(locale);
  const { upgrade: no, from, to, rollback, downSince, downtimeMs } = record;
  const seconds = Math.round(downtimeMs / 1_000);
  const isBack = outcome === 'rolled-back' || outcome === 'postponed';
  return lines(
    t('outcome.upgrade', { no, from, to }),
    outcome === 'rolled-back' && rollback && t('outcome.cause', { cause: rollback.cause }),
    outcome === 'failed' &&
      (isBackOnOldVersion(record) ? t('site.version', { version: from }) : t('outcome.versionUnknown')),
    hasReports(record) && manualStepMessages(locale)('byPeople'),
    outcome === 'done' && hasFindings(record) && t('outcome.findings'),
    isBack && rollback?.verdict !== 'passed' && t('outcome.unverified'),
    downSince === undefined
      ? t('outcome.downtime', { minutes: Math.floor(seconds / 60), seconds: seconds % 60 })
      : t('outcome.downSince', { at: formatInstant(downSince, timeZone) }),
  );
};

export const siteOutcomeText = (outcome: Outcome, record: SiteUpgrade, reader: Reader): NoticeText => {
  const t = mailMessages(reader.locale);
  const { site, from, to, rollback, safetyCopies = [] } = record;
  const loss = finalLossOf(record);
  const holds = notableHolds(record);
  const copies =
    rollback && outcome !== 'done' ? safetyCopies.filter(({ at }) => at >= rollback.calledAt) : [];
  const headline = t(`outcome.${outcome}`, { site, from, to });
  if (outcome === 'kept') return { subject: headline, text: `${headline}\n` };
  const subject = loss && rollback?.endedAt !== undefined ? t('outcome.withLoss', { headline }) : headline;
  const paragraphs = [
    subject,
    statusParagraph(outcome, record, reader),
    loss && lossParagraph(loss, reader),
    ...copies.map((copy) => copyParagraph(copy, reader)),
    ...holds.map((hold) => holdParagraph(hold, reader.locale, reader.timeZone)),
    lines(
      holds.length > 1 && t('outcome.resendOnce'),
      openHold({ writerHolds: holds }) && t('outcome.resendLater'),
    ),
  ];
  return { subject, text: `${paragraphs.filter(Boolean).join('\n\n')}\n` };
};
