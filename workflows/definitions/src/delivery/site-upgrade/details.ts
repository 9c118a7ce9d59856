/** A site upgrade's current details in Temporal UI. */

import { losesData } from '@perennial/domain/delivery/upgrade/loss/rules';
import type { SiteRollback, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { type Display, waveName } from '@perennial/domain/platform/flow/display/rules';
import { workflowDisplay } from '../../platform/flow/describe.ts';
import { type DetailsWriter, detailsWriter } from '../../platform/flow/details.ts';
import { dueTimeOf } from '../../platform/flow/run-tasks.ts';
import { actionName } from './action-name.ts';
import { nextDeadline } from './deadlines.ts';
import { offlineOf } from './offline.ts';
import { blockedRows, offlineRows } from './site-rows.ts';
import type { WorkflowState } from './state.ts';
import { blockedOf } from './status.ts';

const steps = ({ name, list }: DetailsWriter, { steps: all }: SiteUpgrade): string =>
  list(
    (['passed', 'failed', 'inconclusive'] as const).map((verdict) => {
      const count = all.filter((step) => step.verdict === verdict).length;
      return count > 0 && `${name('verdict', verdict)} ${count}`;
    }),
  );

const reasonText = (
  { t, finding }: DetailsWriter,
  { cause, reason }: Pick<SiteRollback, 'cause' | 'reason'>,
): string =>
  ({
    person: reason,
    rehearsed: t('回退演练', 'rehearsal'),
    window: t('维护窗口剩余时间不足', reason),
    gate: finding(reason, '步骤或检查未通过'),
  })[cause];

const rollback = (w: DetailsWriter, record: SiteUpgrade): string | undefined => {
  const { t, labelled } = w;
  if (record.heldRollback) return labelled(t('已挂起', 'held'), reasonText(w, record.heldRollback));
  if (record.task?.rollback)
    return labelled(t('等待操作人停止', 'waits for the person to stop'), reasonText(w, record.task.rollback));
  const last = record.rollback ?? record.rollbacks?.at(-1);
  if (!last) return undefined;
  const isRunning = last.endedAt === undefined && record.outcome === undefined;
  const result =
    last.verdict === 'passed' ? t('已完成', 'completed') : t('未能确认恢复', 'recovery not confirmed');
  return labelled(isRunning ? t('进行中', 'in progress') : result, reasonText(w, last));
};

export const currentDetails = (
  state: WorkflowState,
  _now?: number,
  display: Display = workflowDisplay(),
): string => {
  const w = detailsWriter(display);
  const { t, time } = w;
  const { record } = state;
  const { upgrade, site, wave, window, downSince, heldUp, outcome, task } = record;
  const blockers = [
    ...record.blockers.map(({ step, reason }) => w.labelled(actionName(step, display), w.finding(reason))),
    ...(heldUp
      ? [
          w.labelled(
            heldUp.by === 'upgrade' ? t('等待', 'waiting for') : t('正在重试', 'retrying'),
            heldUp.by === 'upgrade' ? heldUp.what : w.finding(heldUp.what),
          ),
        ]
      : []),
  ];
  const blocked = blockedOf(state);
  const offline = downSince !== undefined && { site, since: downSince, ...offlineOf(state) };
  const loss = record.rollback?.loss;
  const stage = record.stages.at(-1);
  return w.render(
    [upgrade, record.siteName ?? site, waveName(wave, display)],
    [
      ...w.overview({
        offline: offlineRows(w, offline ? [offline] : []),
        progress: [t('状态', 'State'), w.name('siteState', record.state)],
        tasks:
          outcome && !offline && !blocked
            ? undefined
            : [
                ...blockedRows(w, blocked ? [blocked] : [], dueTimeOf(stage)),
                w.task(t('阻塞项', 'Blockers'), !outcome && w.sentences(blockers)),
                w.task(
                  t('等待人工操作', 'Waiting for a person'),
                  task && w.labelled(w.name('role', task.role), actionName(task.action, display)),
                  task && task.since + task.timeoutMs,
                ),
              ],
      }),
      w.next(outcome ? undefined : nextDeadline(state)),
      w.phase(w.name('siteStage', stage?.stage ?? record.stage), stage, record),
      [t('版本', 'Version'), `${record.from} → ${record.to}`],
      [t('维护窗口', 'Window'), window && !outcome && `${time(window.from)} – ${time(window.to)}`],
      [t('步骤与检查', 'Steps and checks'), steps(w, record)],
      [t('停机时长', 'Downtime'), !offline && w.duration(record.downtimeMs)],
      [t('回退', 'Rollback'), rollback(w, record)],
      [t('被丢弃数据的备份', 'Backup of discarded data'), loss && losesData(loss) && loss.backup, true],
      [t('回退前副本', 'Safety copy'), !loss?.backup && record.safetyCopies?.at(-1)?.location, true],
    ],
    record.updatedAt,
  );
};
