/** A product file writes every probe as monitors do. Upgrade plans have other names for the same fields. */
import { memberOf, membersOf } from '@perennial/domain/input/salvage';

const planField = ([name, value]: [string, unknown]): [string, unknown] => {
  if (name === 'how') return ['kind', value === 'promql' ? 'prometheus' : value];
  if (name === 'url' && typeof value === 'string') return ['path', value.replace(/^site:/, '')];
  return [name === 'script' ? 'run' : name, value];
};

/** Renames the fields of each check's probe. Anything invalid is left for the schema to report. */
export const withPlanProbes = (checks: unknown): unknown => {
  if (!Array.isArray(checks)) return checks;
  return checks.map((check: unknown) => {
    const probe = memberOf(check, 'probe');
    if (memberOf(probe, 'how') === undefined) return check;
    return Object.fromEntries([
      ...membersOf(check),
      ['probe', Object.fromEntries(membersOf(probe).map(planField))],
    ]);
  });
};
