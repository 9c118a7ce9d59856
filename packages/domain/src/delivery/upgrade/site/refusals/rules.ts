import { msg } from '@perennial/messages/plain';

/** User-facing reasons for rejecting a site command. */
export const siteRefusals = {
  'site.planned': msg('upgrade.site.planned'),
  'site.done': msg('upgrade.site.done'),
  'site.skipped': msg('upgrade.site.skipped'),
  'site.rolledBack': msg('upgrade.site.rolledBack'),
  'site.rollingBack': msg('upgrade.site.rollingBack'),
  'site.rollbackHeld': msg('site.rollbackHeld'),
  'site.notHeld': msg('site.notHeld'),
  'writers.notHeld': msg('site.writersNotHeld'),
  'writers.needed': msg('site.writersHoldNeeded'),
  'site.untouched': msg('upgrade.site.untouched'),
  'site.down': msg('upgrade.site.down'),
  'site.soaking': msg('upgrade.site.soaking'),
  'site.over': msg('upgrade.site.over'),
  'site.rehearsal': msg('upgrade.site.rehearsal'),
  'site.postponed': msg('upgrade.site.postponed'),
  'step.mayHaveRun': msg('upgrade.site.mayHaveRun'),
  'plan.unsigned': msg('upgrade.plan.unsigned'),
  'plan.leftOut': msg('upgrade.plan.leftOut'),
  'notice.running': msg('upgrade.site.noticeRunning'),
  'blocker.none': msg('upgrade.site.noBlocker'),
  'finding.none': msg('upgrade.finding.none'),
  'window.past': msg('upgrade.window.past'),
  'task.closed': msg('upgrade.task.closed'),
  'task.role': msg('upgrade.task.role'),
  'task.open': msg('upgrade.task.open'),
  'person.needed': msg('run.personRequired'),
} as const;
export type SiteRefusal = keyof typeof siteRefusals;
