/** Emails to the people who do a manual step. They name nothing of the upgrade's other sites. */

import { describeTask } from '@perennial/domain/delivery/upgrade/manual/describe';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import {
  isRollingBack,
  type SiteEventKind,
  type SiteUpgrade,
} from '@perennial/domain/delivery/upgrade/site/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { timeText } from '@perennial/messages/format/time';
import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';

const taskEvents = [
  'task-opened',
  'task-reminded',
  'task-escalated',
  'task-recalled',
  'task-cancelled',
  'turn-back-escalated',
] as const satisfies SiteEventKind[];
type TaskEvent = (typeof taskEvents)[number];

export const isTaskEvent = <E extends { kind: SiteEventKind }>(event: E): event is E & { kind: TaskEvent } =>
  taskEvents.some((kind) => kind === event.kind);

/** The instruction is only on the page: a mail may be read when the step is no longer wanted. */
export const taskText = (
  kind: TaskEvent,
  record: SiteUpgrade,
  plan: UpgradePlan,
  { locale, timeZone }: { locale: Locale; timeZone: string },
): NoticeText => {
  const t = manualStepMessages(locale);
  const { upgrade, site, from, to, wave, task, downSince } = record;
  const at = (instant: number): { time: string } => ({ time: timeText(instant, timeZone, locale) });
  const title = task && describeTask(plan, task, locale).title;
  return {
    subject: [`${upgrade} ${site}`, t(`subject.${kind}`), title].filter(Boolean).join(' · '),
    text: `${t(kind)}\n\n${lines(
      `${site} · ${t('context', { direction: isRollingBack(record) ? 'rollback' : 'upgrade', from, to })}`,
      wave === 0 && t('rehearsal'),
      title,
      task && t('waiting', { role: label(locale, 'role', task.role) }),
      task && kind === 'task-opened' && t('due', at(task.since + task.timeoutMs)),
      task?.turnBackAt !== undefined && t('turnBack', at(task.turnBackAt)),
      wave > 0 && kind !== 'task-opened' && downSince !== undefined && t('offline', at(downSince)),
    )}\n`,
  };
};
