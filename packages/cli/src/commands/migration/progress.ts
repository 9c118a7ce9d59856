/** A migration's progress: bars for a terminal, one line for a log. */

import { named, t } from '@perennial/cli-kit/language';
import { widthOf } from '@perennial/cli-kit/output/fit';
import {
  formatCount,
  formatDuration,
  formatTime,
  joined,
  labelled,
  lines,
} from '@perennial/cli-kit/output/format';
import {
  awaitingApproval,
  barLine,
  fitToScreen,
  hiddenRows,
  type LiveView,
  percent,
  runHeader,
} from '@perennial/cli-kit/output/live';
import { type Heading, heading } from '@perennial/cli-kit/output/table';
import type { CopyProgress, MigrationProgress } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';
import { blockerText } from './blockers.ts';
import { pendingCutover, rateText, stalledLines, throttleText } from './render.ts';

const detailsOf = (
  { read, rows, rate, leftMs, done, quarantined }: CopyProgress,
  verdict: string | null,
): string =>
  joined(
    ' · ',
    joined(' / ', formatCount(read), rows !== null && formatCount(rows)),
    rate > 0 && rateText(rate),
    leftMs !== null && done !== 1 && t('migration.timeLeft', { duration: formatDuration(leftMs) }),
    quarantined > 0 && t('migration.quarantinedRows', { count: formatCount(quarantined) }),
    verdict && t('migration.verdict', { verdict: named('verdict', verdict) }),
  );

const notesOf = (run: MigrationProgress): string[] => {
  const cutover = pendingCutover(run);
  const note = (name: Heading, text: string): string => text && labelled(heading(name), text);
  return [
    run.rehearsal && t('migration.rehearsalOnly'),
    ...run.blockers.map((one) => `! ${note('blocked', blockerText(one))}`),
    awaitingApproval(run.waitingFor),
    note('throttle', throttleText(run.throttle)),
    ...stalledLines(run.heldUp).map((line) => note('stalled', line)),
    note('freezeAt', formatTime(cutover?.freezeAt)),
    note('backInServiceBy', formatTime(cutover?.deadlineAt)),
  ].flatMap((line) => (line ? oneLine(line) : []));
};

/** Active tables come first, in case not all fit. */
const order = ['parked', 'copying', 'planned', 'copied', 'verified', 'sealed'];

export const renderMigration = (run: MigrationProgress, view: LiveView): string => {
  const tables = run.tables.toSorted((a, b) => order.indexOf(a.state) - order.indexOf(b.state));
  const width = Math.min(32, Math.max(widthOf(heading('total')), ...tables.map(({ name }) => widthOf(name))));
  const notes = notesOf(run);
  const room = view.screen ? Math.max(0, view.screen.rows - 3 - notes.length) : tables.length;
  const shown = tables.length > room ? tables.slice(0, Math.max(0, room - 1)) : tables;
  return fitToScreen(
    lines(
      runHeader(run, named('migrationPhase', run.phase), view),
      barLine(heading('total'), width, run.total.done, detailsOf(run.total, run.verdict)),
      ...shown.map((one) => barLine(one.name, width, one.done, detailsOf(one, one.verdict))),
      hiddenRows(tables.length - shown.length),
      ...notes,
    ),
    view,
  );
};

export const renderMigrationLine = (run: MigrationProgress): string =>
  joined(
    '  ',
    run.no,
    named('migrationPhase', run.phase),
    named('runState', run.state),
    percent(run.total.done).trim(),
    detailsOf(run.total, run.verdict),
    ...notesOf(run),
  );
