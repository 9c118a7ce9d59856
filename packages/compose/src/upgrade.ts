/** Emails about an upgrade and about its sites. */

import { losesData } from '@perennial/domain/delivery/upgrade/loss/rules';
import { lossLines } from '@perennial/domain/delivery/upgrade/loss/text';
import type {
  UpgradeEvent,
  UpgradeEventKind,
  UpgradeRecord,
} from '@perennial/domain/delivery/upgrade/run/rules';
import { copyCheck } from '@perennial/domain/delivery/upgrade/safety-copy/rules';
import {
  hasReports,
  isBackOnOldVersion,
  isRollingBack,
  type SiteEvent,
  type SiteEventKind,
  type SiteUpgrade,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { JsonValue } from '@perennial/domain/platform/audit/rules';
import { interruptedStep } from '@perennial/domain/platform/flow/interruption/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { stepName } from '@perennial/messages/delivery/upgrade-step';
import { formatInstant } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { labelOrId } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import { textsOf } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { storedIn } from '@perennial/messages/stored/read';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';
import { runSubject } from './run-subject.ts';
import { finalLossOf } from './site-outcome.ts';
import { hasFindings, holdParagraph, notableHolds, warnedSteps } from './site-warnings.ts';

const runCodes = {
  'blocked': 'run.blocked',
  'phase-warning': 'run.phase-warning',
  'phase-late': 'run.phase-late',
  'phase-escalated': 'run.phase-escalated',
  'start-missed': 'upgrade.start-missed',
  'wave-late-start': 'upgrade.wave-late-start',
  'wave-late': 'upgrade.wave-late',
  'wave-escalated': 'upgrade.wave-escalated',
  'wave-stopped': 'upgrade.wave-stopped',
  'rollback-called': 'upgrade.rollback-called',
  'closed': 'upgrade.closed',
  'rolled-back': 'upgrade.rolled-back',
  'aborted': 'upgrade.aborted',
} as const satisfies Partial<Record<UpgradeEventKind, string>>;

const siteKinds = [
  'blocked',
  'window-missed',
  'stage-late',
  'stage-escalated',
  'rollback-called',
  'done',
  'rolled-back',
  'failed',
] as const satisfies SiteEventKind[];

export const isNotifiedRunEvent = (kind: UpgradeEventKind): kind is keyof typeof runCodes =>
  Object.hasOwn(runCodes, kind);
export const isNotifiedSiteEvent = (kind: SiteEventKind): kind is (typeof siteKinds)[number] =>
  siteKinds.some((one) => one === kind);

/** The safety copy has failed or overrun. */
const isCopyAlert = ({ kind, data }: SiteEvent): boolean =>
  kind === 'copy-late' || kind === 'copy-escalated' || (kind === 'blocked' && data.step === copyCheck);

const isOfflineAlert = (kind: string): kind is 'downtime-overdue' | 'unreachable-offline' =>
  kind === 'downtime-overdue' || kind === 'unreachable-offline';

/** Users are offline and may stay so, so the leads are paged. */
export const isUrgentSiteEvent = (event: SiteEvent): boolean =>
  isCopyAlert(event) || isOfflineAlert(event.kind);

const textOf = (value: JsonValue | undefined): string => (typeof value === 'string' ? value : '');

/** The display names of what an event gives by id: the plan's `steps`, and the `sites` in its reason. */
type Names = Partial<Record<'steps' | 'sites', ReadonlyMap<string, string>>>;

/** The words of a reason that may be ids: not numbers, parts of paths or, as a site may be called `test`, words of an English sentence. */
const idsInReason = /(?<![!-~]|[a-z] )(?=[\d_.-]*[a-z])[\w.-]*[a-z\d](?=[:,;.]?(?:$|[^!-~]))(?! [a-z])/g;

const email = (
  no: string,
  title: string,
  sentence: string | false,
  { kind, data, reason }: UpgradeEvent | SiteEvent,
  locale: Locale,
  { steps, sites }: Names,
): NoticeText => {
  const hasCause =
    kind === 'blocked' || kind === 'wave-stopped' || kind === 'rollback-called' || isOfflineAlert(kind);
  const value = [
    data.step !== interruptedStep && stepName(locale, textOf(data.step), steps),
    reason && storedIn(locale, reason).replaceAll(idsInReason, (id) => sites?.get(id) ?? id),
  ]
    .filter(Boolean)
    .join(' · ');
  const body = lines(sentence, hasCause && value && mailMessages(locale)('detail.reason', { value }));
  return { subject: runSubject({ no, title }, sentence), text: `${body}\n\nperennial upgrade watch ${no}` };
};

export const upgradeText = (
  event: UpgradeEvent,
  { no, title, phase, sites }: UpgradeRecord,
  locale: Locale,
  names: Names = {},
): NoticeText => {
  const { kind, data, at } = event;
  const facts = {
    no,
    // The event's own phase comes first, because the record may have moved on.
    phase: labelOrId(locale, 'upgradePhase', textOf(data.phase) || phase),
    wave: textOf(data.name),
    at: formatInstant(at, defaultTimeZone),
  };
  const t = mailMessages(locale);
  const sentence =
    kind === 'closed' && sites.done < sites.total
      ? t('upgrade.closedInPart', { done: sites.done, total: sites.total })
      : isNotifiedRunEvent(kind) && t(runCodes[kind], facts);
  return email(no, title, sentence, event, locale, names);
};

const siteSentence = ({ kind, data }: SiteEvent, record: SiteUpgrade, locale: Locale): string | false => {
  const t = mailMessages(locale);
  const { site, rollback, heldRollback, downSince } = record;
  const isStuck = kind === 'blocked' || isOfflineAlert(kind);
  const stage = isStuck && isRollingBack(record) ? 'rollback' : textOf(data.stage) || record.stage;
  const facts = { site, stage: labelOrId(locale, 'siteStage', stage) };
  if (isOfflineAlert(kind)) return t(`site.${kind}`, facts);
  if (kind === 'blocked' && downSince !== undefined) return t('site.blockedOffline', facts);
  if (kind === 'blocked' && heldRollback) return t('site.rollbackHeld', facts);
  if (kind === 'done' && hasFindings(record)) return t('site.doneWithFindings', facts);
  if (kind === 'rolled-back' && rollback?.loss && losesData(rollback.loss))
    return lines(
      t('site.rolledBackWithLoss', { site, backup: rollback.loss.backup ?? '-' }),
      rollback.verdict !== 'passed' && t('site.rolledBackUnverified', facts),
    );
  if (kind === 'rolled-back' && rollback?.verdict !== 'passed') return t('site.rolledBackUnverified', facts);
  if ((kind === 'done' || kind === 'rolled-back') && hasReports(record))
    return manualStepMessages(locale)(kind, { site });
  return isNotifiedSiteEvent(kind) && t(`site.${kind}`, facts);
};

const copyAlert = ({ kind }: SiteEvent, { site, rollback }: SiteUpgrade, locale: Locale): string => {
  const t = mailMessages(locale);
  const restoresAt = rollback?.copy?.restoresAt;
  return lines(
    t(kind === 'blocked' ? 'site.copyFailed' : 'site.copyLate', { site }),
    restoresAt === undefined
      ? t('site.copyWaits')
      : t('site.copyRestores', { at: formatInstant(restoresAt, defaultTimeZone) }),
  );
};

/** Whatever was written during the downtime is only in these copies. */
const copiesText = (
  { kind }: SiteEvent,
  { safetyCopies = [] }: SiteUpgrade,
  locale: Locale,
): string | false => {
  const locations = safetyCopies.flatMap(({ location }) => location ?? []);
  return (
    kind === 'rolled-back' &&
    locations.length > 0 &&
    mailMessages(locale)('site.copies', { locations: locations.join(', ') })
  );
};

const resultDetails = (
  { kind }: SiteEvent,
  record: SiteUpgrade,
  locale: Locale,
  { steps }: Names,
): string | false => {
  const { outcome, from, rollback, safetyCopies = [] } = record;
  if (kind !== outcome) return false;
  const t = mailMessages(locale);
  const warned = new Set(
    warnedSteps(record).map(({ id }) => steps?.get(id) ?? labelOrId(locale, 'upgradeStep', id)),
  );
  const loss = finalLossOf(record);
  const caveats = safetyCopies
    .filter(({ at }) => kind !== 'done' && rollback && at >= rollback.calledAt)
    .flatMap((copy) => textsOf(copy.caveats, copy.messages));
  return lines(
    hasReports(record) && manualStepMessages(locale)('byPeople'),
    isBackOnOldVersion(record) && t('site.version', { version: from }),
    ...[...(loss ? lossLines(loss) : []), ...caveats].map((text) => `- ${findingIn(locale, text)}`),
    warned.size > 0 && t('site.warnedChecks', { names: [...warned].join(t('format.listComma')) }),
    ...notableHolds(record).map((hold) => holdParagraph(hold, locale, defaultTimeZone)),
  );
};

export const siteText = (
  event: SiteEvent,
  record: SiteUpgrade,
  locale: Locale,
  names: Names = {},
): NoticeText =>
  email(
    record.upgrade,
    `${record.from} → ${record.to}`,
    lines(
      (isCopyAlert(event) ? copyAlert : siteSentence)(event, record, locale),
      copiesText(event, record, locale),
      resultDetails(event, record, locale, names),
    ),
    event,
    locale,
    names,
  );
