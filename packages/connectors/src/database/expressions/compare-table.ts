/** Pairs the defaults, checks and generated columns of a source table with those of its target, and compares them. */
import type { ExpressionDifference } from '@perennial/domain/delivery/migration/check/rules';
import { fitName } from '@perennial/domain/delivery/migration/target/names';
import { compareDefaults } from './defaults.ts';
import type { Definition } from './port.ts';
import {
  compareChecks,
  compareGenerated,
  type Outcome,
  type Trial,
  unlessFailed,
  untested,
} from './trial.ts';

const missing: Outcome = { outcome: 'missing' };

/** `defaults` caches outcomes, because thousands of columns have the same few. */
export const compareColumns = async (
  trial: Trial,
  table: string,
  defaults: Map<string, Outcome>,
): Promise<ExpressionDifference[]> => {
  const found: ExpressionDifference[] = [];
  const ofColumn = (all: readonly Definition[], column: string) =>
    all.find(({ kind, name }) => kind !== 'check' && name === column);
  for (const pair of trial.pairs) {
    const { from, to, plan } = pair;
    const ours = ofColumn(trial.source.definitions(trial.table), from.name);
    const theirs = ofColumn(trial.target.definitions(table), to.name);
    if (ours?.kind === 'generated') {
      const outcome =
        theirs?.kind === 'generated'
          ? await unlessFailed(compareGenerated(trial, pair, ours, theirs))
          : missing;
      if (outcome) found.push({ kind: 'generated', table, name: to.name, ...outcome });
    } else if ((ours || theirs) && theirs?.kind !== 'generated') {
      const mapping = ['from' in plan.value || plan.value, plan.rules, from.type, from.nullable, to.type];
      const key = JSON.stringify([ours?.sql, theirs?.sql, mapping]);
      if (!defaults.has(key))
        defaults.set(key, await unlessFailed(compareDefaults(trial, pair, ours, theirs)));
      const outcome = defaults.get(key);
      if (outcome) found.push({ kind: 'default', table, name: to.name, ...(theirs ? outcome : missing) });
    }
  }
  return found;
};

/** Checks of the same name are compared first. Otherwise, all checks over the same columns are compared together. */
export const compareAllChecks = async (trial: Trial, table: string): Promise<ExpressionDifference[]> => {
  const found: ExpressionDifference[] = [];
  const ours = trial.source.definitions(trial.table).filter(({ kind }) => kind === 'check');
  const theirs = trial.target.definitions(table).filter(({ kind }) => kind === 'check');
  /** The source's columns behind a check; '' for one without a partner. */
  const inputsOf = (check: Definition): string[] =>
    check.columns.map(
      (name) =>
        trial.pairs.find((pair) => pair[ours.includes(check) ? 'from' : 'to'].name === name)?.from.name ?? '',
    );
  const within = (checks: readonly Definition[], inputs: readonly string[]): Definition[] =>
    checks.filter((check) => inputsOf(check).every((name) => inputs.includes(name)));
  const compared = new Set<Definition>();

  const compareOurs = async (check: Definition): Promise<Outcome> => {
    const inputs = inputsOf(check);
    if (inputs.includes('')) return untested;
    const twin = theirs.find(({ name }) => name === fitName(check.name));
    const alone = twin ? await unlessFailed(compareChecks(trial, [check], [twin])) : missing;
    if (twin) compared.add(twin);
    if (alone === undefined) return undefined;
    const candidates = within(theirs, inputs);
    const unpaired = candidates.filter((one) => ours.every(({ name }) => fitName(name) !== one.name));
    if (unpaired.length === 0) return alone;
    for (const one of unpaired) compared.add(one);
    return unlessFailed(compareChecks(trial, within(ours, inputs), candidates));
  };

  for (const check of ours) {
    const outcome = await compareOurs(check);
    if (outcome) found.push({ kind: 'check', table, name: check.name, ...outcome });
  }
  // The target's own checks matter where they refuse what the source accepts.
  for (const check of theirs) {
    const inputs = inputsOf(check);
    if (compared.has(check) || inputs.includes('')) continue;
    const related = within(ours, inputs);
    const outcome: Outcome =
      related.length === 0
        ? { outcome: 'added' }
        : await unlessFailed(compareChecks(trial, related, within(theirs, inputs)));
    if (outcome) found.push({ kind: 'check', table, name: check.name, ...outcome });
  }
  return found;
};
