/** Letters about an upgrade, and about one of its sites. */
import type { JsonValue } from '@perennial/domain/audit/rules';
import type { UpgradeEvent, UpgradeEventKind, UpgradeRecord } from '@perennial/domain/upgrade/run/rules';
import type { SiteEvent, SiteEventKind, SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import type { Locale } from '@perennial/messages/translate';
import { formatInstant } from './format.ts';
import { withoutDanglingColon } from './messages/lines.ts';
import type { NoticeText } from './notice.ts';
import { type Pair, siteStageNames, upgradePhaseNames } from './upgrade-names.ts';

const of = (pair: Pair, locale: Locale): string => pair[locale === 'en' ? 1 : 0];

/** `{phase}`, `{stage}`, `{wave}`, `{what}`, `{at}` and `{no}` stand for what the event is about. */
const ofRun: Partial<Record<UpgradeEventKind, Pair>> = {
  'blocked': ['阶段“{phase}”需要人工处理：{what}', 'It waits for somebody in the phase "{phase}": {what}'],
  'phase-warning': [
    '阶段“{phase}”的计划时间已用去大半。',
    'Most of the planned time of the phase "{phase}" has passed.',
  ],
  'phase-late': ['阶段“{phase}”已超时。', 'The phase "{phase}" is late.'],
  'phase-escalated': [
    '阶段“{phase}”已超出计划时间一半以上。',
    'The phase "{phase}" has taken half as long again as planned.',
  ],
  'start-missed': [
    '原定于 {at} 开始，但方案尚未签署。请完成签署（perennial upgrade approve {no}；尚未启动的先执行 perennial upgrade start {no}）：预告期结束且维护窗口开放后即开始。也可改期（perennial upgrade replan {no}），或取消（perennial upgrade abort {no}）。',
    'It was to begin at {at}, and its plan is not signed. Sign it (perennial upgrade approve {no}; where it was never started, perennial upgrade start {no} comes first): it begins once the notice is over and a window opens. Or give it another date (perennial upgrade replan {no}), or call it off (perennial upgrade abort {no}).',
  ],
  'wave-late-start': [
    '批次“{wave}”本应已经开始，但前面的批次尚未结束，或有事项待人工处理。',
    'The wave "{wave}" should have begun: the one before has not ended, or something waits for a person.',
  ],
  'wave-late': ['批次“{wave}”已超时。', 'The wave "{wave}" is late.'],
  'wave-escalated': [
    '批次“{wave}”已超出计划时间一半以上。',
    'The wave "{wave}" has taken half as long again as planned.',
  ],
  'wave-stopped': ['有批次因站点失败而停止：{what}', 'A wave has stopped because sites failed: {what}'],
  'rollback-called': ['正在回退：{what}', 'Sites are being rolled back: {what}'],
  'closed': ['升级已完成。', 'The upgrade is closed.'],
  'rolled-back': ['升级已全部回退。', 'Every site was rolled back.'],
  'aborted': ['升级已中止。', 'The upgrade was called off.'],
};

const ofSite: Partial<Record<SiteEventKind, Pair>> = {
  'blocked': ['{site} 在“{stage}”需要人工处理：{what}', '{site} waits for somebody at "{stage}": {what}'],
  'window-missed': [
    '{site} 未能在本次窗口内开始，将等待下一个窗口。',
    '{site} could not begin within its window, and waits for the next one.',
  ],
  'stage-late': ['{site} 的“{stage}”已超时。', '"{stage}" is late at {site}.'],
  'stage-escalated': [
    '{site} 的“{stage}”已超出计划时间一半以上。',
    '"{stage}" has taken half as long again as planned at {site}.',
  ],
  'rollback-called': ['{site} 正在回退：{what}', '{site} is being rolled back: {what}'],
  'done': ['{site} 已升级并通过验证。', '{site} is upgraded and verified.'],
  'rolled-back': ['{site} 已回到原版本并通过验证。', '{site} is back on its old version, verified.'],
  'failed': ['{site} 须由人工恢复。', '{site} was left to people.'],
};

export const toldOfRun = (kind: UpgradeEventKind): boolean => Object.hasOwn(ofRun, kind);
export const toldOfSite = (kind: SiteEventKind): boolean => Object.hasOwn(ofSite, kind);

const fill = (pair: Pair | undefined, locale: Locale, facts: Record<string, string>): string =>
  pair === undefined ? '' : of(pair, locale).replace(/\{(\w+)\}/g, (_, name) => facts[name] ?? '');

const textOf = (value: JsonValue | undefined): string => (typeof value === 'string' ? value : '');
const whatOf = ({ data, reason = '' }: { data: Record<string, JsonValue>; reason?: string }): string =>
  [textOf(data.step), reason].filter(Boolean).join(' · ');

/** What the event itself says: by the time its letter is written the record may have gone on, or back. */
const nameOf = (names: Record<string, Pair>, said: JsonValue | undefined): Pair | undefined =>
  typeof said === 'string' && Object.hasOwn(names, said) ? names[said] : undefined;

const letter = (no: string, title: string, said: string): NoticeText => ({
  subject: `${no} ${title}`,
  text: [withoutDanglingColon(said), '', `perennial upgrade watch ${no}`].join('\n'),
});

export const upgradeText = (event: UpgradeEvent, record: UpgradeRecord, locale: Locale): NoticeText =>
  letter(
    record.no,
    record.title,
    fill(ofRun[event.kind], locale, {
      phase: of(nameOf(upgradePhaseNames, event.data.phase) ?? upgradePhaseNames[record.phase], locale),
      what: whatOf(event),
      wave: textOf(event.data.name),
      at: formatInstant(event.at, 'Asia/Shanghai'),
      no: record.no,
    }),
  );

export const siteText = (event: SiteEvent, record: SiteUpgrade, locale: Locale): NoticeText => {
  const { site, upgrade, from, to, stage } = record;
  const pair = nameOf(siteStageNames, event.data.stage) ?? siteStageNames[stage];
  const facts = { site, stage: of(pair, locale), what: whatOf(event) };
  return letter(upgrade, `${site} ${from} → ${to}`, fill(ofSite[event.kind], locale, facts));
};
