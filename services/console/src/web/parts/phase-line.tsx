/** The phases of a migration or upgrade, with elapsed and planned time. */

import { Box, Text } from '@mantine/core';
import type { PhaseProgressOf } from '@perennial/domain/platform/flow/phase-progress';
import { useT } from '../i18n/hooks.ts';
import { useDuration } from './duration.ts';
import { Instant } from './instant.tsx';
import classes from './phase-line.module.css';

/** Instants are text over HTTP. */
type PhaseShown<P extends string> = Omit<PhaseProgressOf<P>, 'dueAt'> & { dueAt?: string };

type Props<P extends string> = {
  phases: readonly P[];
  nameOf: (phase: P) => string;
  progress: { phase: P; phases: readonly PhaseShown<P>[]; outcome?: string };
};

export const PhaseLine = <P extends string>({ phases, nameOf, progress }: Props<P>) => {
  const t = useT();
  const duration = useDuration();
  return (
    <Box
      component="ol"
      className={classes.phases}
      aria-label={t('phases.title')}
      style={{ '--phases': phases.length }}
    >
      {phases.map((phase) => {
        // A phase can be entered more than once. The last time counts.
        const run = progress.phases.findLast((one) => one.phase === phase);
        const current = progress.phase === phase && progress.outcome === undefined && run !== undefined;
        const late = run?.lateness === 'late' || run?.lateness === 'escalated';
        return (
          <Box
            component="li"
            key={phase}
            className={classes.phase}
            data-state={late ? 'late' : run?.ended ? 'done' : current ? 'current' : 'ahead'}
            aria-current={current ? 'step' : undefined}
          >
            <Text size="sm" fw={current ? 700 : 500}>
              {nameOf(phase)}
            </Text>
            <Text size="xs" c="dimmed">
              {run
                ? t('phases.elapsed', { took: duration(run.elapsedMs), planned: duration(run.plannedMs) })
                : '–'}
              {late
                ? ` · ${t('phases.late')}`
                : run?.lateness === 'warned' && !run.ended
                  ? ` · ${t('phases.dueSoon')}`
                  : null}
            </Text>
            {current && run.dueAt !== undefined ? (
              <Text size="xs" c="dimmed">
                {t('common.due')} <Instant at={run.dueAt} />
              </Text>
            ) : null}
          </Box>
        );
      })}
    </Box>
  );
};
