import type { JsonValue } from '../../audit/rules.ts';
import { composeReport, type ReportSources } from './compose.ts';
import { differencesOf, type ReportDifference } from './differences.ts';
import { reportText } from './hash.ts';
import type { Measured, MigrationReport } from './rules.ts';

const isSame = (a: Measured, b: Measured): boolean =>
  a.load === b.load && a.part === b.part && a.table === b.table;

/** What was measured anew, each beside the check the report tells of: what that one did not look at is not compared. */
const inPlaceOf = (known: readonly Measured[], fresh: readonly Measured[]): Measured[] =>
  known.map((one) => {
    const now = fresh.find((other) => isSame(one, other));
    if (!now) return one;
    const checks = one.checks.map(
      (check) => now.checks.find(({ level, id }) => level === check.level && id === check.id) ?? check,
    );
    const { rules: _, ...rest } = now;
    return { ...(one.rules ? now : rest), at: one.at, checks };
  });

/** Words about people can be erased from the trail, and the report keeps them: no number depends on them. */
const isErased = ({ path, recomputed }: ReportDifference): boolean =>
  /\/(reason|why|evidence)$/.test(path) && (recomputed === null || recomputed === '');

const jsonOf = (report: MigrationReport): JsonValue => JSON.parse(reportText(report));

/**
 * Makes the report again from where its numbers come from, with what the databases say now, and names each place that
 * differs. Tickets go on after a run has ended: they stay as reported.
 */
export const proveReport = (
  reported: MigrationReport,
  sources: ReportSources,
  fresh: readonly Measured[],
): ReportDifference[] => {
  const measured = inPlaceOf(sources.measured, fresh);
  const again = composeReport({ ...sources, measured, issues: reported.issues }, Date.parse(reported.asOf));
  return differencesOf(jsonOf(reported), jsonOf(again)).filter((one) => !isErased(one));
};
