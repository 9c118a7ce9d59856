import { locale, named, t } from '@perennial/cli-kit/language';
import {
  formatCount,
  formatDuration,
  formatTime,
  joined,
  labelled,
  lines,
  paragraphs,
  shortHash,
} from '@perennial/cli-kit/output/format';
import { facts, grid, table } from '@perennial/cli-kit/output/table';
import type { Cutover, Migration, MigrationCheck, MigrationDetail, Throttle } from '@perennial/client/client';
import { maxListedTables, notableFirst } from '@perennial/domain/delivery/migration/progress/notable';
import { showsRehearsal } from '@perennial/domain/delivery/migration/run/load/rules';
import { cleanUpText } from '@perennial/messages/delivery/abort';
import { reloadMessages, replacedCounts } from '@perennial/messages/delivery/reload';
import { blockersSheet, blockerText } from './blockers.ts';

/** Only GET returns the additional fields. */
type Run = Migration & Partial<MigrationDetail>;

export const migrationsTable = (runs: Migration[]): string =>
  table(
    runs.map(({ no, state, phase, customer, site, title, blockers: [first, ...others] }) => ({
      no,
      state: named('runState', state),
      phase: named('migrationPhase', phase),
      customer,
      site,
      title,
      blockers: first && joined(' ', blockerText(first), others.length > 0 && `(+${others.length})`),
    })),
  );

export const throttleText = ({ lanes, rowsPerSecond }: Partial<Throttle> = {}): string =>
  joined(
    ', ',
    lanes !== undefined && t('migration.lanes', { lanes }),
    rowsPerSecond !== undefined && rateText(rowsPerSecond),
  );

export const rateText = (rate: number): string => t('migration.rate', { rate: formatCount(rate) });

/** One line per reason, with the tables that it applies to. */
export const stalledLines = (stalls: MigrationDetail['heldUp'] = []): string[] =>
  [...Map.groupBy(stalls, ({ reason }) => reason)].map(([reason, group]) =>
    labelled(joined(', ', ...group.map(({ table }) => table)), reason),
  );

/** The cutover, unless it is over or was cancelled. */
export const pendingCutover = ({
  outcome,
  cutover,
}: Pick<Migration, 'outcome' | 'cutover'>): Cutover | undefined =>
  outcome === undefined && cutover?.downtimeMs === undefined && cutover?.backOut?.endedAt === undefined
    ? cutover
    : undefined;

const slotText = ({ delta }: Migration): string => {
  if (delta?.slot?.limitBytes === undefined || delta.stoppedAt !== undefined) return '';
  if (delta.slot.lost) return t('migration.slotLost');
  const inMb = (bytes = 0): string => formatCount(Math.round(bytes / 2 ** 20));
  return `${inMb(delta.slot.retainedBytes)} / ${inMb(delta.slot.limitBytes)} MB`;
};

/** The command that an unblocked run is waiting for. */
const nextCommand = ({ no, state, phase, next, approvals, terms }: Migration): string => {
  if (state === 'paused') return `perennial migrate resume ${no}`;
  if (state !== 'running') return '';
  const last = next.find((name) => name === 'finish-hypercare' || name === 'request-sign-off');
  if (last) return `perennial migrate ${last} ${no}`;
  if (phase !== 'go-no-go' || !approvals.some((one) => one.gate === 'go-no-go' && one.state === 'approved'))
    return '';
  const command = joined(
    ' ',
    `perennial migrate cutover ${no}`,
    terms.checklist.length > 0 && '--done',
    ...terms.checklist,
  );
  return next.includes('cutover') ? command : t('migration.byAnother', { command });
};

/** The system that `perennial.alias` in the target sends users to. Empty before the cutover. */
const liveSystem = ({ cutover, rollback }: Migration): string => {
  if (cutover?.flippedAt === undefined) return '';
  const switchedBack =
    rollback?.done.includes('unflip') || (cutover.backOut && !cutover.undo.includes('unflip'));
  return t(switchedBack ? 'migration.oldSystem' : 'migration.newSystem');
};

const pendingRollback = ({ rollback }: Migration): string =>
  rollback && !rollback.endedAt && !rollback.off
    ? t('migration.rollingBack', { since: formatTime(rollback.calledAt), reason: rollback.reason })
    : '';

/** When the current phase becomes overdue. `nextDeadline` would not do: it may be the next poll for changes. */
const phaseDue = ({ phases, pausedAt }: Migration): string => {
  const phase = phases.at(-1);
  if (!phase || phase.endedAt || pausedAt) return '';
  // Only the SLA engine can calculate a due time in business hours.
  if (phase.due || phase.hours) return formatTime(phase.due?.dueAt);
  return formatTime(Date.parse(phase.startedAt) + phase.plannedMs + phase.pausedMs);
};

/** By default only the first tables, those that need attention first, followed by totals. */
const tablesSheet = ({ no, tables }: Migration, all: boolean): string => {
  const listed = all
    ? tables
    : notableFirst(tables, (one) => ({ ...one, verdict: one.verdict ?? '' })).slice(0, maxListedTables);
  const states = [...Map.groupBy(tables, ({ state }) => state)].map(
    ([state, group]) => `${formatCount(group.length)} ${named('tableState', state)}`,
  );
  return paragraphs(
    table(
      listed.map((one) => ({
        table: one.name,
        wave: one.wave + 1,
        state: named('tableState', one.state),
        result: named('verdict', one.verdict),
        read: formatCount(one.read),
        written: formatCount(one.written),
        quarantined: formatCount(one.quarantined),
        merged: formatCount(one.merged),
      })),
    ),
    listed.length < tables.length &&
      t('migration.allTables', { no, count: formatCount(tables.length), states: states.join(', ') }),
  );
};

const reloadSheet = ({ replaces, replacedBy, replaced }: Run): string => {
  const r = reloadMessages(locale());
  return lines(
    replaces && r('replaces', { no: replaces }),
    replacedBy && r('replacedBy', { no: replacedBy }),
    replaced && r(replaced.load === 'load' ? 'changes' : 'rehearsedChanges'),
    replaced &&
      grid(
        [r('table'), ...replacedCounts.map((name) => r(name))],
        replaced.items.map((one) => [one.table, ...replacedCounts.map((name) => formatCount(one[name]))]),
      ),
  );
};

export const migrationSheet = (run: Run, allTables = false): string => {
  const cutover = pendingCutover(run);
  return paragraphs(
    facts({
      no: run.no,
      title: run.title,
      state: named('runState', run.state),
      phase: named('migrationPhase', run.phase),
      site: `${run.customer} / ${run.site}`,
      author: run.author.name,
      plan: `${shortHash(run.planHash)} v${run.planVersion}`,
      planType: run.terms.loadOnly && t('migration.loadOnly'),
      created: formatTime(run.openedAt),
      due: phaseDue(run),
      awaitingApproval: joined(
        ', ',
        ...run.approvals.map(({ no, state }) => state === 'pending' && `perennial approve ${no}`),
      ),
      nextStep: nextCommand(run),
      throttle: throttleText(run.throttle),
      stalled: stalledLines(run.heldUp).join('; '),
      freezeAt: formatTime(cutover?.freezeAt),
      backInServiceBy: formatTime(cutover?.deadlineAt),
      replicationSlot: slotText(run),
      downtime: formatDuration(run.cutover?.downtimeMs),
      rollback: pendingRollback(run),
      liveSystem: liveSystem(run),
    }),
    cleanUpText(locale(), run.abort),
    reloadSheet(run),
    blockersSheet(run),
    showsRehearsal(run) && t('migration.rehearsalOnly'),
    tablesSheet(run, allTables),
    run.tickets &&
      table(
        run.tickets.map(({ ticket, kind, about, state, title }) => ({
          ticket,
          kind: named('issueKind', kind),
          subject: about,
          state: named('ticketState', state),
          title,
        })),
      ),
  );
};

/** The number in a load's name such as `rehearsal-2`. Undefined for the real load. */
export const rehearsalOf = (load: string): string | undefined => /^rehearsal-(\d+)$/.exec(load)?.[1];

export const ruleCountsSheet = ({ ruleCounts }: MigrationDetail): string => {
  if (!ruleCounts?.items.length) return '';
  const rehearsal = rehearsalOf(ruleCounts.load);
  return lines(
    rehearsal === undefined ? t('migration.ruleResults') : t('migration.rehearsalRuleResults', { rehearsal }),
    table(
      ruleCounts.items.map((one) => ({
        table: one.table,
        rule: one.rule,
        column: one.column || t('migration.wholeRow'),
        fixed: formatCount(one.fixed),
        warned: formatCount(one.warned),
        rejected: formatCount(one.rejected),
      })),
    ),
  );
};

type Summary = MigrationCheck['summary'];

/** The estimate, followed by the tables that have none. */
export const downtimeText = ({ downtime }: Summary): string =>
  downtime
    ? joined(
        ' + ',
        t('migration.about', { duration: formatDuration(downtime.ms) }),
        downtime.unknown.join(', '),
      )
    : '';

export const previewSheet = (summary: Summary): string =>
  paragraphs(
    table(
      summary.tables.map((one) => ({
        table: one.name,
        sourceTable: one.from,
        targetTable: one.to.join(', '),
        mode: named('loadMode', one.mode),
        rows: formatCount(one.rows),
        estimate: formatDuration(one.estimateMs),
        rules: one.rules.map(({ action, id }) => `${named('ruleAction', action)} ${id}`).join(', '),
        lossy: one.lossy.map(({ column, why }) => labelled(column, why)).join('; '),
      })),
    ),
    facts({
      waves: summary.waves.map((tables, i) => `${i + 1}: ${tables.join(', ')}`).join(' → '),
      estimate: formatDuration(summary.totalMs),
      downtime: downtimeText(summary),
    }),
  );
