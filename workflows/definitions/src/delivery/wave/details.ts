/** A wave's current details in Temporal UI. */

import type { SiteCounts } from '@perennial/domain/delivery/upgrade/run/rules';
import { type Display, waveName } from '@perennial/domain/platform/flow/display/rules';
import { workflowDisplay } from '../../platform/flow/describe.ts';
import { type DetailsWriter, detailsWriter } from '../../platform/flow/details.ts';
import { blockedRows, offlineAmong, offlineRows, taskRows } from '../site-upgrade/site-rows.ts';
import type { Member, WorkflowState } from './state.ts';

/** `offline`: how many of the open sites are. */
export const siteCountsText = (
  { t, list }: DetailsWriter,
  sites: SiteCounts,
  isOver: boolean,
  offline: number,
): string => {
  const { total, done, skipped, failed, 'rolled-back': rolledBack } = sites;
  const open = sites.open - offline;
  return list([
    t(`共 ${total} 个，已升级 ${done}`, `${done} of ${total} upgraded`),
    offline > 0 && t(`停机中 ${offline}`, `${offline} offline`),
    open > 0 && (isOver ? t(`未升级 ${open}`, `${open} not upgraded`) : t(`待完成 ${open}`, `${open} open`)),
    rolledBack > 0 && t(`已回退 ${rolledBack}`, `${rolledBack} rolled back`),
    skipped > 0 && t(`已跳过 ${skipped}`, `${skipped} skipped`),
    failed > 0 && t(`需人工恢复 ${failed}`, `${failed} to be recovered manually`),
  ]);
};

export const currentDetails = (
  upgrade: string,
  { terms, members, record, allowed, paused, calledOff, closed, shownAt }: WorkflowState,
  display: Display = workflowDisplay(),
): string => {
  const w = detailsWriter(display);
  const { t } = w;
  const { sites, state, reason, blocked = [], tasks = [] } = record.told;
  const offline = offlineAmong(record.told.offline ?? [], blocked);
  const sitesIn = (...statuses: Member['status'][]): string =>
    w.list(members.filter(({ status }) => statuses.includes(status)).map(({ site }) => site));
  const stateName = (): string => {
    if (state !== 'running') return w.name('waveState', state);
    if (record.told.blocked) return w.name('runState', 'blocked');
    return w.name('runState', closed || calledOff ? 'aborted' : paused ? 'paused' : 'running');
  };
  return w.render(
    [upgrade, `${waveName(terms.number, display)} ${terms.name}`],
    [
      ...w.overview({
        offline: offlineRows(w, offline),
        progress: [t('站点', 'Sites'), siteCountsText(w, sites, closed, offline.length)],
        tasks:
          closed && offline.length + blocked.length === 0
            ? undefined
            : [
                ...blockedRows(w, blocked),
                ...taskRows(w, tasks, display),
                w.task(
                  t('须由工程师处理', 'An engineer must act'),
                  state === 'stopped' && t('本批已停止', 'the wave has stopped'),
                ),
              ],
      }),
      [t('状态', 'State'), stateName()],
      [t('停止原因', 'Stopped because'), reason && w.finding(reason), true],
      [t('并行站点数', 'Sites at a time'), `${terms.parallel}`],
      [t('允许失败数', 'Failures allowed'), `${allowed}`],
      [t('升级中', 'In progress'), sitesIn('working')],
      [t('失败或回退', 'Failed or rolled back'), sitesIn('troubled', 'rolled-back', 'failed')],
      [t('已跳过', 'Skipped'), sitesIn('skipped')],
    ],
    shownAt,
  );
};
