/** Live views: redrawn on a terminal, one line per change in a pipe, and raw events with `--json`. */

import type { Command } from '@commander-js/extra-typings';
import { oneLine, withoutControls } from '@perennial/domain/text/rules';
import type { Cli } from '../cli.ts';
import { failure } from '../failure.ts';
import { type Got, pathWith, request, targetOf } from '../http/api.ts';
import { liveEvents, type StreamState } from '../http/stream.ts';
import { named, t } from '../language.ts';
import { padded, truncate } from './fit.ts';
import { formatDuration, formatTime, joined, labelled } from './format.ts';
import { openScreen } from './screen.ts';
import { heading } from './table.ts';

export type LiveView = { state: StreamState; screen?: { columns: number; rows: number } };

export const connectionLost =
  (cli: Cli) =>
  (state: StreamState): void => {
    if (state === 'reconnecting') cli.note(t('live.lost'));
  };

export const stateText = (state: StreamState): string => t(`live.${state}`);

export const hiddenRows = (count: number): string | false => count > 0 && t('live.hidden', { count });

const barWidth = 24;

/** `████░░░░`, or dots if the progress is unknown. */
export const bar = (done: number | null): string => {
  if (done === null) return '·'.repeat(barWidth);
  const full = Math.floor(Math.min(1, Math.max(0, done)) * barWidth);
  return '█'.repeat(full) + '░'.repeat(barWidth - full);
};

/** Rounds down, so that 99.96 never shows as 100. */
export const percent = (done: number | null): string =>
  done === null ? '   ?  ' : `${(Math.floor(done * 1_000) / 10).toFixed(1).padStart(5)}%`;

export const barLine = (name: string, width: number, done: number | null, details: string): string =>
  `${padded(oneLine(name), width)}  ${bar(done)} ${percent(done)}  ${oneLine(details)}`;

type Phase = { elapsedMs: number; plannedMs: number; dueAt?: string; ended: boolean; lateness: string };
type Progress = { no: string; title: string; state: string; phases: Phase[]; outcome?: string };

export const dueText = (dueAt: string | undefined): string | false =>
  dueAt !== undefined && t('output.due', { time: formatTime(dueAt) });

/** The first line of a run's view. */
export const runHeader = (run: Progress, phaseName: string, { state }: LiveView): string => {
  const phase = run.phases.at(-1);
  const times = phase && `${formatDuration(phase.elapsedMs)} / ${formatDuration(phase.plannedMs)}`;
  return oneLine(
    joined(
      ' · ',
      run.no,
      run.title,
      joined(' ', phaseName, times),
      phase?.ended === false && dueText(phase.dueAt),
      phase && phase.lateness !== 'in-time' && named('lateness', phase.lateness),
      named('runState', run.state),
      state !== 'live' && stateText(state),
    ),
  );
};

export const awaitingApproval = (approvals: readonly string[]): string | false =>
  approvals.length > 0 && `! ${labelled(heading('awaitingApproval'), approvals.join(', '))}`;

/** Cuts each line to the width of the screen. */
export const fitToScreen = (text: string, { screen }: LiveView): string =>
  screen
    ? text
        .split('\n')
        .map((line) => truncate(line, screen.columns))
        .join('\n')
    : text;

type Renderers<Run> = { sheet: (run: Run, view: LiveView) => string; line: (run: Run) => string };

/** Prints a run's progress until it ends. Returns the last progress received. */
const follow = async <Run extends Progress>(
  cli: Cli,
  path: string,
  { sheet, line }: Renderers<Run>,
): Promise<Run | undefined> => {
  const screen = !cli.flags.json && cli.screen() ? openScreen(cli) : undefined;
  let run: Run | undefined;
  let state: StreamState = 'live';
  let last = '';
  const draw = () => run && screen?.draw(withoutControls(sheet(run, { state, screen: cli.screen() })));
  const onState = (next: StreamState): void => {
    state = next;
    if (screen) draw();
    else connectionLost(cli)(next);
  };
  try {
    for await (const { event, data } of liveEvents({ ...targetOf(cli, 'intake'), path, onState })) {
      if (event === 'end') break;
      if (event !== 'progress') continue;
      run = JSON.parse(data) as Run;
      if (cli.flags.json) cli.out(`${data}\n`);
      else if (screen) draw();
      else if (line(run) !== last) {
        last = line(run);
        cli.out(`${formatTime(cli.now())}  ${last}\n`);
      }
    }
    return run;
  } finally {
    screen?.close();
    // The alternate screen is gone, so print the final view again.
    if (screen && run) cli.out(`${sheet(run, { state })}\n`);
  }
};

type ProgressPath = '/v1/migrations/{no}/progress' | '/v1/upgrades/{no}/progress';

/** Adds `watch`, which exits with 1 if the run was aborted or rolled back. */
export const addWatch = <Path extends ProgressPath>(
  parent: Command,
  cli: Cli,
  path: Path,
  render: Renderers<Got<Path> & Progress>,
): void => {
  const once = async (no: string) => {
    const reply = await request<Got<Path> & Progress>(cli, 'intake', 'GET', path, { no });
    await cli.print(reply, (run) => render.sheet(run, { state: 'live' }));
    return reply.body;
  };
  parent
    .command('watch')
    .argument('<no>')
    .option('--once')
    .action(async (no, options) => {
      const run = await (options.once ? once(no) : follow(cli, pathWith(path, { no }), render));
      if (run?.outcome === undefined || run.outcome === 'closed') return;
      throw failure(t('live.ended', { no, outcome: named('runState', run.outcome) }));
    });
};
