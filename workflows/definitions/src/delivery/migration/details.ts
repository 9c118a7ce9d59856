/** A migration's current details in Temporal UI. */

import { showsRehearsal } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationRecord, TableRun, TableState } from '@perennial/domain/delivery/migration/run/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import { workflowDisplay } from '../../platform/flow/describe.ts';
import { type DetailsWriter, detailsWriter, type Row } from '../../platform/flow/details.ts';
import { gateOf } from '../../platform/flow/gates.ts';
import { dueTimeOf, runTasks } from '../../platform/flow/run-tasks.ts';
import { rowCountsText } from '../copy-table/details.ts';
import type { OfflineSite } from '../site-upgrade/contract.ts';
import { offlineRows } from '../site-upgrade/site-rows.ts';
import { phaseAfter } from './advance.ts';
import type { WorkflowState } from './state.ts';

type Text = (w: DetailsWriter, record: MigrationRecord) => string | undefined;

const tables: Text = ({ t, list }, { tables: all, outcome }) => {
  const count = (...states: TableState[]): number => all.filter(({ state }) => states.includes(state)).length;
  const [copied, verified] = [count('copied', 'verified', 'sealed'), count('verified', 'sealed')];
  const [copying, stopped] = [count('copying'), count('parked')];
  return list([
    t(
      `共 ${all.length} 张，已载入 ${copied}，已验证 ${verified}`,
      `${all.length}: ${copied} copied, ${verified} verified`,
    ),
    copying > 0 && !outcome && t(`载入中 ${copying}`, `${copying} copying`),
    stopped > 0 && t(`已停止 ${stopped}`, `${stopped} stopped`),
  ]);
};

const rows: Text = (w, { tables: all, throttle, outcome }) => {
  const { t } = w;
  const sum = (of: (table: TableRun) => number): number => all.reduce((total, table) => total + of(table), 0);
  const counts = rowCountsText(w, {
    read: sum(({ read }) => read),
    written: sum(({ written }) => written),
    quarantined: sum(({ quarantined }) => quarantined),
    merged: sum(({ merged }) => merged),
  });
  if (outcome) return counts;
  const rate = sum((table) => (table.state === 'copying' ? table.rate : 0));
  const left = sum((table) =>
    table.state === 'planned' || table.state === 'copying' ? Math.max(0, table.rows - table.read) : 0,
  );
  const minutes = Math.ceil(left / rate / 60);
  const { lanes, rowsPerSecond } = throttle ?? {};
  return w.list([
    counts,
    rate > 0 && t(`每秒 ${rate} 行，约剩 ${minutes} 分钟`, `${rate}/s, about ${minutes} min left`),
    lanes !== undefined && t(`并发上限 ${lanes}`, `${lanes} lanes at most`),
    rowsPerSecond !== undefined && t(`限速每秒 ${rowsPerSecond} 行`, `${rowsPerSecond} rows/s at most`),
  ]);
};

const changes: Text = ({ t, list, duration }, { delta, reverse, terms, outcome }) => {
  if (terms.loadOnly) return t('不捕获（仅载入）', 'not captured (load only)');
  if (reverse)
    return t(
      `割接后的写入：已反向同步 ${reverse.carried} 行，同步失败 ${reverse.held} 行，仅列出 ${reverse.listed} 行`,
      `writes after the cutover: ${reverse.carried} replicated back, ${reverse.held} rejected, ${reverse.listed} only listed`,
    );
  if (!delta) return undefined;
  const lag = outcome || delta.stoppedAt !== undefined ? undefined : delta.lagMs;
  return list([
    t(`已同步 ${delta.applied} 条`, `${delta.applied} applied`),
    lag !== undefined && t(`延迟 ${duration(lag)}`, `${duration(lag)} behind`),
  ]);
};

const cutover: Text = (
  { t, time, list, labelled, duration, finding },
  { cutover: attempt, reverse, outcome },
) => {
  if (!attempt) return undefined;
  const { backOut, frozenAt, flippedAt, deadlineAt, downtimeMs } = attempt;
  if (backOut) {
    const n = attempt.attempt;
    const state =
      backOut.endedAt === undefined && !outcome
        ? t(`正在撤销第 ${n} 次割接`, `attempt ${n} is being undone`)
        : t(`第 ${n} 次割接已撤销`, `attempt ${n} was undone`);
    return labelled(state, finding(backOut.reason));
  }
  if (attempt.done.includes('smoke') && flippedAt !== undefined)
    return list([
      time(flippedAt),
      `${t('停机', 'downtime')} ${duration(downtimeMs ?? 0)}`,
      !outcome &&
        reverse &&
        reverse.closedAt === undefined &&
        `${t('无损回退截止', 'lossless rollback until')} ${time(reverse.until)}`,
    ]);
  if (outcome) return t('未完成', 'not completed');
  if (frozenAt === undefined) return `${t('停写开始于', 'freeze begins')} ${time(attempt.freezeAt)}`;
  return list([
    t('源库已停写', 'source is frozen'),
    deadlineAt !== undefined && `${t('最晚恢复写入', 'unfrozen by')} ${time(deadlineAt)}`,
  ]);
};

const rollback: Text = ({ t, labelled, finding }, { rollback: called, outcome }) => {
  if (!called) return undefined;
  if (called.off) return labelled(t('已取消', 'cancelled'), finding(called.off.reason));
  const ended = outcome === 'rolled-back' ? t('已完成', 'completed') : t('未执行', 'not carried out');
  return labelled(outcome ? ended : t('进行中', 'in progress'), called.reason);
};

/** Users cannot write while a cutover or a rollback has frozen their system. */
const frozenSites = ({ site, cutover: attempt, rollback: called }: MigrationRecord): OfflineSite[] =>
  [attempt, called].flatMap((one) =>
    one?.frozenAt === undefined || one.downtimeMs !== undefined
      ? []
      : { site, since: one.frozenAt, dueAt: one.deadlineAt },
  );

const cutoverTask = ({ t, task }: DetailsWriter, record: MigrationRecord): Row =>
  task(
    t('须由工程师发起割接', 'An engineer must start the cutover'),
    record.phase === 'go-no-go' &&
      record.state === 'running' &&
      gateOf(record, 'go-no-go')?.state === 'approved' &&
      t('审批已通过', 'it is approved'),
    dueTimeOf(record.phases.at(-1)),
  );

const signOffTask = ({ t, task }: DetailsWriter, record: MigrationRecord): Row =>
  task(
    t('须由工程师提请客户签署，或重新载入', 'An engineer must request the sign-off, or reload'),
    record.isSignOffDue === true && t('试载入已核对', 'the trial load is reconciled'),
    dueTimeOf(record.phases.at(-1)),
  );

const nextPhase: Text = ({ name }, record) => {
  const phase = record.abort || record.rollback ? undefined : phaseAfter(record);
  return phase && name('migrationPhase', phase);
};

export const currentDetails = (
  state: WorkflowState,
  _now: number,
  display: Display = workflowDisplay(),
): string => {
  const w = detailsWriter(display);
  const { t } = w;
  const { record } = state;
  const { no, customer, site, title, outcome } = record;
  const unfinished = outcome ? t('未完成', 'not completed') : t('进行中', 'in progress');
  const rehearsals = record.rehearsals.map(({ number, verdict }) =>
    w.labelled(t(`第 ${number} 次`, `${number}`), verdict ? w.name('verdict', verdict) : unfinished),
  );
  const blockers = record.blockers.map(({ step, table, reason }) =>
    w.labelled(
      `${w.name('migrationStep', step)}${table === undefined ? '' : ` ${table}`}`,
      w.finding(reason),
    ),
  );
  const risks = record.risks.map(({ table, finding, by }) => `${table ?? '*'}/${finding} (${by})`);
  const isRehearsal = showsRehearsal(record);
  return w.render(
    [no, customer, site, title],
    [
      ...w.overview({
        offline: offlineRows(w, frozenSites(record)),
        progress: [
          isRehearsal ? t('表（演练）', 'Tables (rehearsal)') : t('表', 'Tables'),
          tables(w, record),
        ],
        tasks: outcome
          ? undefined
          : [...runTasks(w, record, blockers, state.signers), cutoverTask(w, record), signOffTask(w, record)],
        next: nextPhase(w, record),
      }),
      [t('割接', 'Cutover'), cutover(w, record)],
      [t('状态', 'State'), w.name('runState', record.state)],
      w.phase(w.name('migrationPhase', record.phase), record.phases.at(-1), record),
      [t('回退', 'Rollback'), rollback(w, record)],
      [t('中止原因', 'Abort reason'), record.abort?.reason],
      w.approvals(record.approvals),
      [isRehearsal ? t('行（演练）', 'Rows (rehearsal)') : t('行', 'Rows'), rows(w, record)],
      [t('增量', 'Changes'), changes(w, record)],
      [t('演练', 'Rehearsals'), w.sentences(rehearsals)],
      [t('已接受的风险', 'Accepted risks'), w.list(risks)],
      [t('负责人', 'Owner'), record.author.name],
      [t('方案', 'Plan'), `v${record.planVersion} ${record.planHash.slice(0, 12)}`],
      [t('创建时间', 'Opened'), w.time(record.openedAt)],
    ],
    record.updatedAt,
  );
};
