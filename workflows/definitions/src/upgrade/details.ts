/** What a project manager reads of an upgrade in Temporal UI. */
import { dueOf } from '@perennial/domain/flow/phase-clock/rules';
import type { UpgradeRecord, WaveRun } from '@perennial/domain/upgrade/run/rules';
import { phaseText, tableOf, utc } from '../flow/table.ts';
import { nextDeadline } from './deadlines.ts';
import type { Carried } from './state.ts';

const waveText = ({ number, name, state, sites, clock }: WaveRun): string => {
  const due = clock && clock.endedAt === undefined ? dueOf(clock) : undefined;
  return `${number} ${name}: ${state}, ${sites.done} of ${sites.total}${due ? `, due ${utc(due.dueAt)}` : ''}`;
};

const waves = ({ waves: all }: UpgradeRecord): string => {
  const done = all.filter(({ state }) => state === 'done').length;
  const shown = all.filter(({ state }) => state !== 'done' && state !== 'planned');
  return [`${done} of ${all.length} done`, ...shown.map(waveText)].join('; ');
};

export const detailsOf = ({ record, ...state }: Carried, _now: number): string => {
  const { sites, approvals, blockers, noticeUntil, rehearsedMs, rollback } = record;
  const next = nextDeadline({ record, ...state });
  return tableOf([
    ['State', record.state],
    ['Phase', phaseText(record.phase, record.phases.at(-1))],
    ['Plan', `v${record.planVersion} ${record.planHash.slice(0, 12)}`],
    [
      'Rehearsed',
      rehearsedMs === undefined ? 'not yet' : `users are off for ${Math.ceil(rehearsedMs / 1_000)} s`,
    ],
    ['Approval', approvals.map((a) => `${a.no}: ${a.state}`).join(', ') || 'none'],
    ['Notice', noticeUntil === undefined ? 'not given yet' : `no site before ${utc(noticeUntil)}`],
    ['Waves', waves(record)],
    [
      'Sites',
      `${sites.total}: ${sites.done} done, ${sites.open} open, ${sites['rolled-back']} rolled back, ${sites.skipped} skipped, ${sites.failed} left to people`,
    ],
    ['Rollback', rollback ? `${rollback.wave ?? 'all waves'}: ${rollback.reason}` : 'none'],
    ['In the way', blockers.map((b) => `${b.step}: ${b.reason}`).join('; ') || 'nothing'],
    ['Next', next ? `${next.label} ${utc(next.at)}` : 'nothing by itself'],
  ]);
};
