/** The way of long-running work: which phases are behind it, where it stands, and how long each has taken. */
import { Box, Text } from '@mantine/core';
import type { PhaseProgressOf } from '@perennial/domain/flow/phase-progress';
import { useWords } from '../words/lang.tsx';
import { words } from '../words/words.ts';
import { durationWords, sayDuration } from './duration.ts';
import { Instant } from './instant.tsx';
import classes from './phase-line.module.css';

const said = words({
  phases: ['阶段', 'Phases'],
  of: [
    (took: string, planned: string) => `${took} / ${planned}`,
    (took: string, planned: string) => `${took} of ${planned}`,
  ],
  late: ['超时', 'late'],
  warned: ['即将超时', 'nearly late'],
  due: ['截止', 'due'],
});

/** Instants are text over HTTP. */
type PhaseShown<P extends string> = Omit<PhaseProgressOf<P>, 'dueAt'> & { dueAt?: string };

type Props<P extends string> = {
  /** In their order. */
  phases: readonly P[];
  names: Readonly<Record<P, string>>;
  progress: { phase: P; phases: readonly PhaseShown<P>[]; outcome?: string };
};

export const PhaseLine = <P extends string>({ phases, names, progress }: Props<P>) => {
  const w = useWords(said);
  const time = useWords(durationWords);
  return (
    <Box
      component="ol"
      className={classes.phases}
      aria-label={w.phases}
      style={{ '--phases': phases.length }}
    >
      {phases.map((phase) => {
        // A phase may be entered again: its last time counts.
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
              {names[phase]}
            </Text>
            <Text size="xs" c="dimmed">
              {run ? w.of(sayDuration(run.elapsedMs, time), sayDuration(run.plannedMs, time)) : '–'}
              {late ? ` · ${w.late}` : run?.lateness === 'warned' && !run.ended ? ` · ${w.warned}` : null}
            </Text>
            {current && run.dueAt !== undefined ? (
              <Text size="xs" c="dimmed">
                {w.due} <Instant at={run.dueAt} />
              </Text>
            ) : null}
          </Box>
        );
      })}
    </Box>
  );
};
