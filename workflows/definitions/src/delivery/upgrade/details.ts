/** An upgrade's current details in Temporal UI. */

import { waveBlockerStep } from '@perennial/domain/delivery/upgrade/run/blockers/rules';
import { shownWaveState } from '@perennial/domain/delivery/upgrade/run/pending/rules';
import { upgradePhases } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import type { PostponedSite, UpgradeRecord, WaveRun } from '@perennial/domain/delivery/upgrade/run/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import { dueOf } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { PhaseClock } from '@perennial/domain/platform/flow/rules';
import { workflowDisplay } from '../../platform/flow/describe.ts';
import { type DetailsWriter, detailsWriter } from '../../platform/flow/details.ts';
import { dueTimeOf, runTasks } from '../../platform/flow/run-tasks.ts';
import { blockedRows, offlineAmong, offlineRows, taskRows } from '../site-upgrade/site-rows.ts';
import { siteCountsText } from '../wave/details.ts';
import { blockedSitesOf, shownState } from './draft.ts';
import type { WorkflowState } from './state.ts';

const waves = (
  { t, time, name: nameOf, list, labelled, sentences }: DetailsWriter,
  record: UpgradeRecord,
): string => {
  const { waves: all, outcome } = record;
  const waveText = ({ number, name, state, sites, clock }: WaveRun): string => {
    const due = clock && clock.endedAt === undefined && !outcome ? dueOf(clock) : undefined;
    const isCutShort = outcome !== undefined && (state === 'running' || state === 'soaking');
    return labelled(
      `${number} ${name}`,
      list([
        isCutShort ? nameOf('runState', outcome) : nameOf('waveState', shownWaveState({ state, sites })),
        `${sites.done}/${sites.total}`,
        due && `${t('截止', 'due')} ${time(due.dueAt)}`,
      ]),
    );
  };
  const done = all.filter((wave) => shownWaveState(wave) === 'done').length;
  return sentences([
    t(`已完成 ${done}/${all.length}`, `${done} of ${all.length} done`),
    ...all.filter((wave) => shownWaveState(wave) !== 'done' && wave.state !== 'planned').map(waveText),
  ]);
};

/** `record.rollback` is only a requested rollback of a wave or the fleet. Sites also roll back by themselves. */
const rollback = ({ t, labelled, sentences }: DetailsWriter, record: UpgradeRecord): string => {
  const { rollback: requested, sites } = record;
  const count = sites['rolled-back'];
  const scope = (wave?: number): string =>
    wave === undefined ? t('全部批次', 'all waves') : t(`第 ${wave} 批`, `wave ${wave}`);
  return sentences([
    ...(count > 0
      ? [t(`${count} 个站点已回退`, `${count} ${count === 1 ? 'site' : 'sites'} rolled back`)]
      : []),
    ...(requested ? [labelled(scope(requested.wave), requested.reason)] : []),
  ]);
};

const blockerTexts = (w: DetailsWriter, { record, stoppedBy = {} }: WorkflowState): string[] =>
  record.blockers.map(({ step, reason }) => {
    const wave = record.waves.find(({ number }) => waveBlockerStep(number) === step);
    if (!wave)
      return w.labelled(
        w.name('upgradeStep', step),
        w.finding(reason, step === 'judgeRehearsal' ? '未通过' : undefined),
      );
    const sites = stoppedBy[wave.number]?.join(w.t('、', ', '));
    const name = w.t(`第 ${wave.number} 批已停止`, sites ? `${step} (${sites})` : step);
    return w.labelled(name, w.finding(reason, sites && `${sites} 升级失败`));
  });

/** In the rollout, a wave is due by its own clock: the phase's also covers later waves and postponed sites. */
const clockOf = ({ phase, phases, waves: all }: UpgradeRecord, wave?: number): PhaseClock | undefined =>
  phase === 'rollout' && wave !== undefined
    ? all.find(({ number }) => number === wave)?.clock
    : phases.at(-1);

/** The waves that have begun and have work left before any postponed site's turn. */
const underWayTexts = ({ t }: DetailsWriter, { waves: all }: UpgradeRecord): string[] =>
  all.flatMap(({ number, name, state, sites, postponed = [] }) => {
    const count = sites.open - postponed.length;
    if (state === 'stopped')
      return t(`处理后继续第 ${number} 批 ${name}`, `wave ${number} ${name}, after the fix`);
    return state === 'running' && count > 0
      ? t(
          `完成第 ${number} 批 ${name}（还有 ${count} 个站点）`,
          `finish wave ${number} ${name} (sites left: ${count})`,
        )
      : [];
  });

/** A wave that has begun reports its own sites. */
const postponedIn = (
  { number, state, postponed = [] }: WaveRun,
  { slots = {} }: WorkflowState,
): PostponedSite[] =>
  state === 'planned'
    ? Object.values(slots).flatMap(({ wave, startsAt, ...site }) =>
        wave === number && startsAt !== undefined ? { ...site, startsAt } : [],
      )
    : postponed;

const postponedText = ({ t, time, list }: DetailsWriter, state: WorkflowState): string =>
  list(
    state.record.waves
      .flatMap((wave) => postponedIn(wave, state))
      .map(({ site, siteName = site, startsAt }) =>
        t(`${siteName} 已改期至 ${time(startsAt)}`, `${siteName} is postponed to ${time(startsAt)}`),
      ),
  );

/** The next wave or phase, and then the postponed sites. */
const nextText = (w: DetailsWriter, state: WorkflowState): string | undefined => {
  const { record } = state;
  const { t, time } = w;
  const { phase, waves: all, noticeUntil, outcome, abort, rollback: requested } = record;
  if (outcome || abort || requested) return undefined;
  if (phase === 'rehearsal' && record.blockers.length > 0)
    return t('处理后重新演练', 'another rehearsal, after the fix');
  const postponed = postponedText(w, state);
  const upcoming = all.find(
    (wave) => wave.state === 'planned' && postponedIn(wave, state).length < wave.sites.total,
  );
  if (!upcoming || (phase !== 'notice' && phase !== 'rollout')) {
    const following = upgradePhases[upgradePhases.indexOf(phase) + 1];
    if (record.staging === 'following')
      return w.list([t('升级预演站点', 'upgrade of the staging site'), postponed]);
    if (postponed && phase !== 'approval') return w.list([...underWayTexts(w, record), postponed]);
    return w.list([following && w.name('upgradePhase', following), postponed]);
  }
  const from = phase === 'notice' ? noticeUntil : all.find((wave) => wave.state === 'soaking')?.soakUntil;
  const { number, name, sites } = upcoming;
  return w.list([
    t(`第 ${number} 批 ${name}（${sites.total} 个站点）`, `wave ${number} ${name} (sites: ${sites.total})`),
    from !== undefined && t(`不早于 ${time(from)}`, `not before ${time(from)}`),
    postponed,
  ]);
};

/** The first rows say whether anybody is offline, how many sites are done, who must act, and what comes next. */
export const currentDetails = (
  state: WorkflowState,
  _now: number,
  display: Display = workflowDisplay(),
): string => {
  const w = detailsWriter(display);
  const { t } = w;
  const { record, offlineSites = {}, siteTasks = {} } = state;
  const {
    no,
    customer,
    customerName = customer,
    title,
    release,
    sites,
    outcome,
    noticeUntil,
    rehearsedMs,
  } = record;
  const blocked = blockedSitesOf(state);
  // Nobody works at the site of a rehearsal.
  const inProduction = blocked.filter((one) => !state.blockedSites?.[0]?.includes(one));
  const offline = offlineAmong(Object.values(offlineSites).flat(), inProduction);
  const stopped = record.waves.find((wave) => wave.state === 'stopped');
  return w.render(
    [no, customerName ?? t('多个客户', 'fleet'), title],
    [
      ...w.overview({
        offline: offlineRows(w, offline),
        progress: [
          t('站点', 'Sites'),
          sites.total > 0 && siteCountsText(w, sites, outcome !== undefined, outcome ? 0 : offline.length),
        ],
        tasks: outcome
          ? undefined
          : [
              ...Object.entries(state.blockedSites ?? {}).flatMap(([wave, some]) =>
                blockedRows(w, some, dueTimeOf(clockOf(record, Number(wave)))),
              ),
              ...taskRows(w, Object.values(siteTasks).flat(), display),
              ...runTasks(w, record, blockerTexts(w, state), state.signers, {
                blockersClock: clockOf(record, stopped?.number),
              }),
            ],
        next: nextText(w, state),
      }),
      [
        t('此后的回退与重试', 'Later rollbacks and retries'),
        outcome && sites.total > 0 && t('不在此显示，请在控制台查看', 'only in the console'),
      ],
      [t('状态', 'State'), w.name('runState', shownState(state))],
      w.phase(w.name('upgradePhase', record.phase), record.phases.at(-1), record),
      [t('批次', 'Waves'), record.waves.length > 0 && waves(w, record)],
      [t('回退', 'Rollback'), rollback(w, record)],
      [t('中止原因', 'Abort reason'), record.abort?.reason],
      [t('负责人', 'Owner'), record.author.name],
      [t('目标版本', 'Release'), `${release.product} ${release.version}`],
      [t('演练停机时长', 'Rehearsed downtime'), rehearsedMs !== undefined && w.duration(rehearsedMs)],
      w.approvals(record.approvals),
      [t('预告期至', 'Notice period until'), noticeUntil !== undefined && w.time(noticeUntil)],
      [t('方案', 'Plan'), `v${record.planVersion} ${record.planHash.slice(0, 12)}`],
      [t('创建时间', 'Opened'), w.time(record.openedAt)],
    ],
    record.updatedAt,
  );
};
