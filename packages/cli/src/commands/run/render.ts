/** SLA recalculations, which apply a changed contract or calendar to open tickets. */

import { named, t } from '@perennial/cli-kit/language';
import { formatDuration, formatTime, labelled, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Impact, ImpactRun } from '@perennial/client/client';

export const progressText = ({ done, total, failed }: ImpactRun): string =>
  t('contract.runProgress', { done, total, failed });

export const startedRunText = (run: { id: string; total: number } | undefined): string =>
  run ? t('contract.runStarted', { id: run.id, total: run.total }) : t('contract.runNone');

export const recalculationSheet = (run: ImpactRun): string =>
  facts({
    run: run.id,
    source: run.source,
    reason: t(`ticket.revision.${run.reason}`),
    state: named('recalculationState', run.state),
    progress: progressText(run),
    effectiveFrom: formatTime(run.effectiveFrom),
    started: formatTime(run.startedAt),
    ended: formatTime(run.endedAt),
  });

export const dueChangesTable = (items: Impact['items']): string =>
  table(
    items.map(({ ticket, clock, level, oldDueAt, newDueAt, state, error, note }) => {
      // A paused clock has no due time.
      const shiftMs = oldDueAt && newDueAt ? Date.parse(newDueAt) - Date.parse(oldDueAt) : undefined;
      return {
        ticket,
        clock: named('clock', clock),
        level,
        oldDue: formatTime(oldDueAt) || '-',
        newDue: formatTime(newDueAt) || '-',
        shift: `${shiftMs && shiftMs > 0 ? '+' : ''}${formatDuration(shiftMs)}`,
        state: labelled(named('recalculationState', state), error ?? note),
      };
    }),
  );

export const impactText = ({ items = [], totals }: Partial<Pick<Impact, 'items' | 'totals'>>): string =>
  items.length === 0
    ? t('contract.noImpact')
    : paragraphs(dueChangesTable(items), totals && t('contract.impactTotals', totals));

/** The last run with its changes, or a preview if there was none. */
export const impactSheet = (impact: Impact): string =>
  paragraphs(impact.run ? recalculationSheet(impact.run) : t('contract.impactPreview'), impactText(impact));
