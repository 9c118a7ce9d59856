/** Builds the report sections that come from the latest database measurements. */

import { iso } from '../../../time/iso.ts';
import { accountsOf } from '../accounts/rules.ts';
import type { Plan } from '../plan/rules.ts';
import { type Verdict, verdictOf } from '../verdict/rules.ts';
import { ruleCountsOf } from './rule-counts.ts';
import type { Measured, MigrationReport, ReportCheck, ReportRequirement, ReportRisk } from './rules.ts';

const loads = ({ load }: Measured): boolean => load === 'load';

/** Tables in the plan's order, and those of an earlier plan after them. */
const inOrder = (measured: readonly Measured[], plan: Plan, part: Measured['part']): Measured[] => {
  const place = new Map(plan.tables.map(({ name }, i) => [name, i]));
  const placeOf = ({ table }: Measured): number => place.get(table) ?? plan.tables.length;
  return measured
    .filter((one) => one.part === part)
    .sort((a, b) => placeOf(a) - placeOf(b) || a.table.localeCompare(b.table));
};

export const databasesOf = (
  measured: readonly Measured[],
  plan: Plan,
): Pick<MigrationReport, 'ledger' | 'verification' | 'quarantine' | 'rules' | 'profile' | 'totals'> => {
  const tables = inOrder(measured.filter(loads), plan, 'table');
  const profile = inOrder(measured, plan, 'profile').flatMap(({ table, profile: of }) =>
    of ? [{ table, ...of }] : [],
  );
  const checksOf = (part: Measured['part']) =>
    measured.filter((one) => loads(one) && one.part === part).flatMap(({ checks }) => checks);
  const objects = (['delivery', 'sequences', 'large-objects', 'privileges'] as const).flatMap(checksOf);
  const rules = ruleCountsOf(tables);
  const totals = measured
    .filter(loads)
    .flatMap(({ at, totals: some = [] }) => some.map((total) => ({ ...total, at: iso(at) })));
  return {
    ledger: accountsOf(tables.flatMap(({ table, rows }) => (rows ? [{ name: table, ...rows }] : []))),
    verification: {
      tables: tables.map(({ table, at, checks }) => ({
        name: table,
        at: iso(at),
        verdict: verdictOf(checks),
        checks,
      })),
      invariants: checksOf('invariants'),
      ...(checksOf('comparison').length > 0 && { comparison: checksOf('comparison') }),
      ...(checksOf('constraints').length > 0 && { constraints: checksOf('constraints') }),
      ...(objects.length > 0 && { objects }),
      smoke: checksOf('smoke'),
    },
    quarantine: tables.flatMap(({ table, held = [] }) => held.map((rows) => ({ table, ...rows }))),
    ...(rules ? { rules } : {}),
    ...(totals.length > 0 && { totals }),
    ...(profile.length === 0 ? {} : { profile }),
  };
};

type Shown = { name: string; verdict: Verdict; accepted: string[] };

const acceptedBy = (risks: readonly ReportRisk[], check: ReportCheck, table?: string): string[] =>
  risks
    .filter((risk) => risk.finding === `${check.level}.${check.id}` && risk.table === table)
    .map(({ approval }) => approval);

/** Approvals for all that has not passed; none where one of them is missing. */
const allAccepted = (
  risks: readonly ReportRisk[],
  checks: readonly ReportCheck[],
  table?: string,
): string[] => {
  const each = checks
    .filter(({ verdict }) => verdict !== 'passed')
    .map((check) => acceptedBy(risks, check, table));
  return each.some((approvals) => approvals.length === 0) ? [] : each.flat();
};

/** Met only where everything that shows it was measured and has passed. */
export const requirementsOf = (
  { requirements = [] }: Plan,
  { tables, invariants }: MigrationReport['verification'],
  risks: readonly ReportRisk[],
): ReportRequirement[] => {
  const missing = (name: string): Shown => ({ name, verdict: 'skipped', accepted: [] });
  const table = (name: string): Shown => {
    const found = tables.find((one) => one.name === name);
    return found
      ? { name, verdict: found.verdict, accepted: allAccepted(risks, found.checks, name) }
      : missing(name);
  };
  const invariant = (name: string): Shown => {
    const check = invariants.find(({ id }) => id === name);
    return check ? { name, verdict: check.verdict, accepted: acceptedBy(risks, check) } : missing(name);
  };
  return requirements.map(({ id, title, tables: wanted = [], invariants: asked = [] }) => {
    const shown = [...wanted.map(table), ...asked.map(invariant)];
    const against = shown.filter(({ verdict }) => verdict !== 'passed');
    const accepted = against.every((one) => one.accepted.length > 0)
      ? against.flatMap((one) => one.accepted)
      : [];
    const verdict = verdictOf(shown.map((one) => ({ ...one, level: 'L3', id, evidence: '' })));
    return {
      id,
      ...title,
      shownBy: shown.map(({ name }) => name),
      verdict: shown.length === 0 ? null : verdict,
      ...(accepted.length === 0 ? {} : { accepted: [...new Set(accepted)] }),
    };
  });
};
