/** A disaster-recovery drill: approval, restore, checks, clean-up and report. A new run continues where a lost one ended. */
import { type Job, wakeSignal } from '@perennial/domain/platform/background/rules';
import {
  cleanUp,
  type DrillPhase,
  type Outcome,
  type PlannedStep,
} from '@perennial/features/prevention/drill/rules';
import {
  ActivityFailure,
  CancellationScope,
  condition,
  defineSignal,
  isCancellation,
  log,
  proxyActivities,
  setCurrentDetails,
  setHandler,
  sleep,
  upsertSearchAttributes,
} from '@temporalio/workflow';
import { outcomeSignal } from '../../platform/approval/contract.ts';
import { activityOptions } from '../../platform/background/options.ts';
import { startApproval } from '../../platform/flow/approvals.ts';
import { detailsWriter, type Row } from '../../platform/flow/details.ts';
import type { DrillActivities, DrillEnd, DrillProgress } from './contract.ts';

type Pair = [zh: string, en: string];

const names: Record<DrillPhase | Outcome | 'approval' | 'report' | 'cancelled', Pair> = {
  approval: ['等待客户批准', 'Waiting for the customer’s approval'],
  prepare: ['检查只读权限，设定故障时刻', 'Check read-only access and declare the failure'],
  restore: ['恢复备份到临时目录', 'Restore the backup to the scratch folder'],
  recover: ['在隔离实例中回放 WAL', 'Replay WAL in an isolated server'],
  attachments: ['恢复附件', 'Restore the attachments'],
  heartbeat: ['测量恢复点', 'Measure the recovery point'],
  check: ['数据校验', 'Data check'],
  compare: ['与站点比对', 'Compare the copy with the site'],
  'clean-up': ['停止并删除临时实例', 'Stop and delete the copy'],
  report: ['生成报告并提请签署', 'Freeze the report and ask for signatures'],
  passed: ['通过', 'Passed'],
  failed: ['未通过', 'Failed'],
  inconclusive: ['无法判定', 'Inconclusive'],
  cancelled: ['已取消', 'Cancelled'],
};

const cleanUpAttempts = 3;

const activities = (summary: string) => proxyActivities<DrillActivities>(activityOptions(summary));

/** Shows the drill's progress in Temporal UI. */
const viewOf = ({ id }: Job, { site, targets, display }: DrillProgress) => {
  const { t, render, duration } = detailsWriter(display);
  const rows = new Map<string, Row>();
  const show = (phase: string, label: string): void => {
    upsertSearchAttributes({ Phase: [phase] });
    setCurrentDetails(render([id, site], [[t('阶段', 'Phase'), label], ...rows.values()], Date.now()));
  };
  const nameOf = (name: keyof typeof names): string => t(...names[name]);
  const titleOf = ({ id: step, phase }: PlannedStep): string =>
    phase === 'check' ? `${nameOf(phase)} ${step.slice(phase.length + 1)}` : nameOf(phase);
  return {
    nameOf,
    titleOf,
    show,
    ended: (step: PlannedStep, outcome: Outcome) =>
      rows.set(step.id, [titleOf(step), nameOf(outcome), outcome !== 'passed']),
    finish: ({ state, rpoMs, rtoMs }: DrillEnd): void => {
      for (const [name, ms, target] of [
        ['RPO', rpoMs, targets.rpo.ms],
        ['RTO', rtoMs, targets.rto.ms],
      ] as const)
        if (ms !== undefined)
          rows.set(name, [name, `${duration(ms)} (${t('目标', 'target')} ${duration(target)})`, ms > target]);
      show(state, state === 'running' || state === 'awaitingApproval' ? state : nameOf(state));
    },
  };
};

export async function drill(job: Job): Promise<DrillEnd> {
  let [woken, decided] = [false, false];
  setHandler(defineSignal(wakeSignal), () => {
    woken = true;
  });
  setHandler(defineSignal(outcomeSignal), () => {
    [woken, decided] = [true, true];
  });
  const load = (): Promise<DrillProgress | undefined> => {
    woken = false;
    return activities('Read the drill and its approval').loadDrill(job);
  };
  let progress = await load();
  if (!progress) return activities('End the drill').endDrill(job);
  upsertSearchAttributes({ Site: [progress.site], Customer: [progress.customer] });
  const view = viewOf(job, progress);

  const run = async (step: PlannedStep): Promise<Outcome> => {
    const summary = view.titleOf(step);
    view.show(step.phase, summary);
    const options = {
      ...activityOptions(summary),
      startToCloseTimeout: step.timeoutMs + 120_000,
      retry: { maximumAttempts: 5 },
    };
    const outcome = await proxyActivities<DrillActivities>(options)
      .runDrillStep(job, step.id)
      .catch((error: unknown): Outcome => {
        if (isCancellation(error) || !(error instanceof ActivityFailure)) throw error;
        log.warn('drill step failed to run', { no: job.id, step: step.id, error });
        return 'inconclusive';
      });
    view.ended(step, outcome);
    return outcome;
  };

  try {
    if (progress.approval) {
      view.show('approval', `${view.nameOf('approval')} ${progress.approval.no}`);
      await startApproval(progress.approval, progress.display);
    }
    for (let polls = 0; progress?.approval; polls += Number(decided)) {
      // The approval's signal may arrive before the store has its outcome.
      await condition(() => woken, decided ? 250 * 2 ** Math.min(polls, 14) : '1d', {
        summary: view.nameOf('approval'),
      });
      progress = await load();
    }
    for (const step of progress?.steps ?? []) {
      if (step.id === cleanUp) break;
      const outcome = await run(step);
      // After a failed data check the others still run, so that the report shows all that is wrong.
      if (
        outcome === 'inconclusive' ||
        (outcome === 'failed' && step.phase !== 'check' && step.phase !== 'heartbeat')
      )
        break;
    }
  } catch (error) {
    if (!isCancellation(error)) throw error;
  }

  return CancellationScope.nonCancellable(async () => {
    const last = progress?.steps.at(-1);
    for (let attempt = 1; last && (await run(last)) !== 'passed' && attempt < cleanUpAttempts; attempt += 1)
      await sleep('10s');
    const end = await activities(view.nameOf('report')).endDrill(job);
    view.finish(end);
    return end;
  });
}
