/** Emails about an upgrade and about its sites. */
import type { JsonValue } from '@perennial/domain/audit/rules';
import type { UpgradeEvent, UpgradeEventKind, UpgradeRecord } from '@perennial/domain/upgrade/run/rules';
import type { SiteEvent, SiteEventKind, SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import { labelOrId } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { formatInstant } from './format.ts';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';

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

const textOf = (value: JsonValue | undefined): string => (typeof value === 'string' ? value : '');

const email = (
  no: string,
  title: string,
  sentence: string | false,
  { kind, data, reason }: UpgradeEvent | SiteEvent,
  locale: Locale,
): NoticeText => {
  const hasCause = kind === 'blocked' || kind === 'wave-stopped' || kind === 'rollback-called';
  const value = [textOf(data.step), reason].filter(Boolean).join(' · ');
  const body = lines(sentence, hasCause && value && mailMessages(locale)('detail.reason', { value }));
  return { subject: `${no} ${title}`, text: `${body}\n\nperennial upgrade watch ${no}` };
};

export const upgradeText = (
  event: UpgradeEvent,
  { no, title, phase }: UpgradeRecord,
  locale: Locale,
): NoticeText => {
  const { kind, data, at } = event;
  const facts = {
    no,
    // The event's own phase comes first, because the record may have moved on.
    phase: labelOrId(locale, 'upgradePhase', textOf(data.phase) || phase),
    wave: textOf(data.name),
    at: formatInstant(at, 'Asia/Shanghai'),
  };
  return email(
    no,
    title,
    isNotifiedRunEvent(kind) && mailMessages(locale)(runCodes[kind], facts),
    event,
    locale,
  );
};

export const siteText = (
  event: SiteEvent,
  { site, upgrade, from, to, stage }: SiteUpgrade,
  locale: Locale,
): NoticeText => {
  const { kind, data } = event;
  const facts = { site, stage: labelOrId(locale, 'siteStage', textOf(data.stage) || stage) };
  return email(
    upgrade,
    `${site} ${from} → ${to}`,
    isNotifiedSiteEvent(kind) && mailMessages(locale)(`site.${kind}`, facts),
    event,
    locale,
  );
};
