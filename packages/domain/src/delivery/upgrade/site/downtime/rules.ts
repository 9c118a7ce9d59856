import type { SiteTerms, StepTerms } from '../terms/rules.ts';

/** The downtime of an upgrade and its rollback. Scripts count with their estimates, and people with their `timeoutMs`. */
export const plannedDowntimeMs = (terms: SiteTerms): number => {
  const { backup, drain, stop, snapshot, apply, migrate, manual, expectedMs, assumedMs = 0 } = terms;
  const estimate = (action: string): number => expectedMs[action] ?? assumedMs;
  const times = (direction: 'run' | 'undo', steps: (StepTerms | undefined)[]): number[] =>
    steps
      .filter((step) => step !== undefined)
      .map((step) =>
        step[`${direction}By`]
          ? step.timeoutMs
          : Math.min(step.timeoutMs, estimate(`${direction} ${step.id}`)),
      );
  const { invariants = [], after = [] } = manual ?? {};
  const changes = [...apply, ...migrate];
  const undone = changes.filter(({ hasUndo }) => hasUndo);
  const verification = [
    estimate('compare'),
    estimate('verify'),
    ...[...invariants, ...after].map(({ timeoutMs }) => timeoutMs),
    ...times('undo', [stop, drain]),
  ];
  const upgrade = [
    estimate('invariants'),
    ...invariants.map(({ timeoutMs }) => timeoutMs),
    ...times('run', [drain, stop, snapshot, ...changes]),
  ];
  const rollback = [
    ...times('run', [stop, backup]),
    ...times('undo', undone.length < changes.length ? [...undone, snapshot] : undone),
  ];
  return [upgrade, verification, rollback, verification].flat().reduce((sum, ms) => sum + ms, 0);
};

const minute = 60_000;

/** The longest downtime announced to customers. Undefined before a rehearsal has measured anything. */
export const announcedDowntimeMs = (terms: SiteTerms): number | undefined => {
  const { expectedMs, assumedMs, configuredDowntimeMs = 0 } = terms;
  if (assumedMs === undefined && Object.keys(expectedMs).length === 0) return undefined;
  return minute * Math.ceil(Math.max(5 * minute, configuredDowntimeMs, plannedDowntimeMs(terms)) / minute);
};
