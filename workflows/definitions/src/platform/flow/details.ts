/** Building blocks of the current details in Temporal UI. Rows hold plain text; `render` escapes all of it. */

import { type Display, localTime, translator } from '@perennial/domain/platform/flow/display/rules';
import { dueOf } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { GateApproval, PhaseClock } from '@perennial/domain/platform/flow/rules';
import { markdownText, summaryLine } from '@perennial/domain/text/rules';
import { formatDuration } from '@perennial/messages/format/duration';
import { type LabelGroup, labelOrId } from '@perennial/messages/labels';
import { deadlineName } from './deadline-name.ts';

/** A row without a value is left out. `alert` shows the value in bold. */
export type Row = readonly [name: string, value: string | false | undefined, alert?: boolean];

/** The first screen of an upgrade, a wave, a site, a migration or a ticket. */
type Overview = {
  offline: readonly Row[];
  progress: Row;
  /** Who must do what by when. Absent once the run has ended. */
  tasks: readonly Row[] | undefined;
  next?: string | undefined;
};

const maxValueLength = 600;

export const detailsWriter = (display: Display) => {
  const t = translator(display);
  const time = (at: number): string => localTime(display, at);
  const name = (group: LabelGroup, id: string): string => labelOrId(display.locale, group, id);
  const list = (items: readonly (string | false | undefined)[]): string =>
    items.filter(Boolean).join(t('，', ', '));
  const labelled = (label: string, value: string): string => `${label}${t('：', ': ')}${value}`;
  const sentences = (items: readonly string[]): string => items.join(t('；', '; '));

  const duration = (ms: number): string => formatDuration(Math.ceil(ms / 1_000) * 1_000, display.locale);

  /** A phase that has ended, or is paused, has no due time. */
  const phase = (
    phaseName: string,
    clock: PhaseClock | undefined,
    { outcome, pausedAt }: { outcome?: string; pausedAt?: number },
  ): Row => {
    if (outcome !== undefined) return [t('阶段', 'Phase'), t(`结束于${phaseName}`, `ended in ${phaseName}`)];
    if (!clock || clock.endedAt !== undefined) return [t('阶段', 'Phase'), phaseName];
    const isTimed = clock.plannedMs > 0;
    const due = isTimed && pausedAt === undefined ? dueOf(clock) : undefined;
    const isLate = isTimed && clock.lateAt !== undefined;
    const lateness = clock.escalatedAt !== undefined ? 'escalated' : isLate ? 'late' : 'warned';
    const value = list([
      phaseName,
      `${t('开始于', 'since')} ${time(clock.startedAt)}`,
      due && `${t('截止', 'due')} ${time(due.dueAt)}`,
      isTimed && (isLate || clock.warnedAt !== undefined) && name('lateness', lateness),
    ]);
    return [t('阶段', 'Phase'), value, isLate];
  };

  const approvals = (all: readonly GateApproval<string>[]): Row => [
    t('审批', 'Approval'),
    sentences(all.slice(-5).map(({ no, state }) => labelled(no, name('approvalState', state)))),
  ];

  const next = (deadline: { at: number; label: string } | undefined): Row => [
    t('下一步', 'Next'),
    deadline && `${deadlineName(deadline.label, display)} ${time(deadline.at)}`,
  ];

  /** A finding is stored in English, and workflow code has no catalogue. The Chinese text gives its kind instead. */
  const finding = (english: string, kind?: string): string => t(list([kind, '原因见控制台']), english);

  /** The due time comes first, because a long text is cut at its end. */
  const task = (who: string, what: string | false | undefined, dueAt?: number): Row => [
    who,
    what && list([dueAt !== undefined && `${t('截止', 'due')} ${time(dueAt)}`, what]),
    true,
  ];

  const overview = ({ offline, progress, tasks, next: following }: Overview): Row[] => {
    if (!tasks) return [progress];
    const nothing: Row = [t('待办', 'To do'), t('无', 'nothing')];
    const open = tasks.some(([, value]) => value) ? tasks : [nothing];
    return [...offline, progress, ...open, [t('下一步', 'Next'), following]];
  };

  /**
   * A list, because Temporal UI's column is too narrow for a table. Only the first few rows are on its first screen.
   * The heading repeats the summary, which Temporal does not keep across continue-as-new.
   */
  const render = (heading: readonly string[], rows: readonly Row[], updatedAt: number): string =>
    [
      `**${summaryLine(...heading)}**`,
      '',
      ...rows.flatMap(([label, value, alert]) => {
        const text = value ? markdownText(value, maxValueLength) : '';
        return text === '' ? [] : `- ${labelled(markdownText(label), alert ? `**${text}**` : text)}`;
      }),
      `- ${labelled(t('更新时间', 'As of'), time(updatedAt))}`,
    ].join('\n');

  return {
    t,
    time,
    name,
    list,
    labelled,
    sentences,
    duration,
    phase,
    approvals,
    next,
    finding,
    task,
    overview,
    render,
  };
};

export type DetailsWriter = ReturnType<typeof detailsWriter>;
