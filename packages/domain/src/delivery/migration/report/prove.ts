import type { JsonValue } from '../../../platform/audit/rules.ts';
import { composeReport, type ReportSources } from './compose.ts';
import { differencesOf, type ReportDifference } from './differences.ts';
import { reportText } from './hash.ts';
import type { Measured, MigrationReport } from './rules.ts';

const isSame = (a: Measured, b: Measured): boolean =>
  a.load === b.load && a.part === b.part && a.table === b.table;

type Check = Measured['checks'][number];

/** The verdict, numbers and quoted values of a check, without its wording, which differs between releases. */
const substanceOf = ({ verdict, evidence }: Check): string =>
  JSON.stringify([verdict, evidence.match(/\d+|"[^"]*"/g)?.toSorted()]);

/** Puts fresh measurements in place of the stored ones. Checks that the report does not have are not compared. */
const inPlaceOf = (known: readonly Measured[], fresh: readonly Measured[]): Measured[] => {
  // An earlier release accounted for fewer tables and explained totals differently, so only its sums are compared.
  const isEarlier = known.some(
    ({ load, accounting }) => load === 'load' && accounting && !accounting.amounts,
  );
  return known.map((one) => {
    const now = fresh.find((other) => isSame(one, other));
    // A source in use has moved on since it was accounted for.
    if (!now || (one.accounting && (one.accounting.isSourceLive || isEarlier))) return one;
    const checks = one.checks.map((check) => {
      const again = now.checks.find(({ level, id }) => level === check.level && id === check.id);
      return again && substanceOf(again) !== substanceOf(check) ? again : check;
    });
    const { rules: _, ...rest } = now;
    const totals = one.totals?.map((total) => {
      const again = now.totals?.find(({ id }) => id === total.id) ?? total;
      return isEarlier && total.explained ? { ...total, sum: again.sum } : again;
    });
    return { ...(one.rules ? now : rest), at: one.at, checks, ...(totals && { totals }) };
  });
};

/** Erasure can remove text from the audit trail that the report still has. No figure depends on it. */
const isErased = ({ path, recomputed }: ReportDifference): boolean =>
  /\/(reason|why|evidence)$/.test(path) && (recomputed === null || recomputed === '');

/** A check's code differs only where its English does, which is reported. */
const isCode = ({ path }: ReportDifference): boolean => /\/evidence(Code$|Params\b)/.test(path);

const jsonOf = (report: MigrationReport): JsonValue => JSON.parse(reportText(report));

/**
 * Recomputes the report from its sources and fresh measurements, and returns each difference. Tickets can change after
 * a run has ended, so they are taken as reported.
 */
export const proveReport = (
  reported: MigrationReport,
  sources: ReportSources,
  fresh: readonly Measured[],
): ReportDifference[] => {
  const measured = inPlaceOf(sources.measured, fresh);
  const again = composeReport({ ...sources, measured, issues: reported.issues }, Date.parse(reported.asOf));
  return differencesOf(jsonOf(reported), jsonOf(again)).filter((one) => !isErased(one) && !isCode(one));
};
