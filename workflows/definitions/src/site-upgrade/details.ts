/** A site upgrade's current details in Temporal UI. */

import { type Display, waveName } from '@perennial/domain/flow/display/rules';
import { losesData } from '@perennial/domain/upgrade/loss/rules';
import type { SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import { workflowDisplay } from '../flow/describe.ts';
import { type DetailsWriter, detailsWriter } from '../flow/details.ts';
import { nextDeadline } from './deadlines.ts';
import { offlineOf } from './offline.ts';
import { downtimeText, whoMustAct } from './site-rows.ts';
import type { WorkflowState } from './state.ts';
import { blockedOf } from './status.ts';

const steps = ({ name, list }: DetailsWriter, { steps: all }: SiteUpgrade): string =>
  list(
    (['passed', 'failed', 'inconclusive'] as const).map((verdict) => {
      const count = all.filter((step) => step.verdict === verdict).length;
      return count > 0 && `${name('verdict', verdict)} ${count}`;
    }),
  );

const rollback = ({ t, labelled }: DetailsWriter, record: SiteUpgrade): string | undefined => {
  if (record.heldRollback) return labelled(t('已挂起', 'held'), record.heldRollback.reason);
  if (record.task?.rollback)
    return labelled(t('等待操作人停止', 'waits for the person to stop'), record.task.rollback.reason);
  const last = record.rollback ?? record.rollbacks?.at(-1);
  if (!last) return undefined;
  const isRunning = last.endedAt === undefined && record.outcome === undefined;
  const result =
    last.verdict === 'passed' ? t('已完成', 'completed') : t('未能确认恢复', 'recovery not confirmed');
  const reason = last.cause === 'rehearsed' ? t('回退演练', 'rehearsal') : last.reason;
  return labelled(isRunning ? t('进行中', 'in progress') : result, reason);
};

export const detailsOf = (
  state: WorkflowState,
  _now?: number,
  display: Display = workflowDisplay(),
): string => {
  const w = detailsWriter(display);
  const { t, time } = w;
  const { record } = state;
  const { upgrade, site, wave, window, downSince, heldUp, outcome, task } = record;
  const blockers = [
    ...record.blockers.map(({ step, reason }) => w.labelled(step, reason)),
    ...(heldUp
      ? [
          w.labelled(
            heldUp.by === 'upgrade' ? t('等待', 'waiting for') : t('正在重试', 'retrying'),
            heldUp.what,
          ),
        ]
      : []),
  ];
  const blocked = blockedOf(state);
  const offline = downSince !== undefined && { site, since: downSince, ...offlineOf(state) };
  const loss = record.rollback?.loss;
  const stage = record.stages.at(-1);
  return w.render(
    [upgrade, site, waveName(wave, display)],
    [
      [t('停机中', 'Offline'), offline && downtimeText(w, offline), true],
      [t('处理人', 'Waiting for'), blocked && whoMustAct(w, blocked), true],
      [t('阻塞项', 'Blockers'), !outcome && w.sentences(blockers), true],
      [
        t('等待人工操作', 'Waiting for a person'),
        task && w.labelled(w.name('role', task.role), task.action),
        true,
      ],
      w.next(outcome ? undefined : nextDeadline(state)),
      [t('状态', 'State'), w.name('siteState', record.state)],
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
