import { msg } from '@perennial/messages/message';
import type { Cell, Evaluate, Scope } from '../expression/cell.ts';
import { compileExpression } from '../expression/compile.ts';
import type { ColumnPlan } from '../plan/rules.ts';
import { compileConditions, compileFixes, type ValidationRule } from '../rule/compile.ts';
import type { ColumnInfo } from '../schema-info/rules.ts';
import { canonicalOf } from '../value/canonical.ts';
import type { Canonical } from '../value/trace.ts';
import type { ZoneClock } from '../value/zone-clock.ts';
import type { Notice, Rejection, SourceRow } from './rules.ts';

/** Collects one row's notices and rejections. Reset before each row. */
export class Verdicts {
  notices: Notice[] = [];
  rejections: Rejection[] = [];
  stopped: Rejection | undefined;

  reset(): void {
    // Allocate new lists only if the old ones were returned with a row.
    if (this.notices.length > 0) this.notices = [];
    if (this.rejections.length > 0) this.rejections = [];
    this.stopped = undefined;
  }
}

/** One column of the target: its text, or null where it is NULL or was refused. */
export type MapColumn = (row: SourceRow, cell: Cell, verdicts: Verdicts) => string | null;

/** Reasons show only a prefix of the value; the quarantine has all of it. */
const maxShownLength = 200;
const shown = (value: string | null): { value?: string } =>
  value === null
    ? {}
    : { value: value.length > maxShownLength ? `${value.slice(0, maxShownLength)}…` : value };

const actionWords = { warn: 'warned', reject: 'rejected', stop: 'stopped' } as const;

/** Evaluates every condition against `cell.value`. */
export const validate = (
  judgements: readonly ValidationRule[],
  column: string | undefined,
  row: SourceRow,
  cell: Cell,
  verdicts: Verdicts,
): void => {
  for (const { id, action, holds } of judgements) {
    if (holds(row, cell)) continue;
    if (cell.fault !== undefined) return;
    if (action === 'warn') {
      verdicts.notices.push({ rule: id, column: column ?? '', kind: actionWords.warn });
      continue;
    }
    const rejection = {
      rule: id,
      ...(column === undefined ? {} : { column }),
      ...shown(cell.value),
      ...msg('row.rule', { id }),
    };
    if (action === 'stop') verdicts.stopped ??= rejection;
    else verdicts.rejections.push(rejection);
  }
};

const note = (column: string, cell: Cell, verdicts: Verdicts): void => {
  for (const rule of cell.fixed) verdicts.notices.push({ rule, column, kind: 'fixed' });
  if (cell.lost) verdicts.notices.push({ rule: 'lossy', column, kind: 'fixed' });
  if (cell.ambiguous) verdicts.notices.push({ rule: 'zone.overlap', column, kind: 'warned' });
};

/**
 * `column` is the target's; `scope` resolves source columns. `printed`: unfixed values need no conversion.
 */
export const compileColumn = (
  plan: ColumnPlan,
  column: ColumnInfo,
  scope: Scope,
  clock: ZoneClock | undefined,
  printed = false,
  convert?: Canonical,
): MapColumn => {
  const rules = plan.rules ?? [];
  const evaluate = compileExpression(plan.value, scope);
  const fixes = compileFixes(rules, column.kind);
  const ownValue: Evaluate = (_, cell) => cell.value;
  const ownScope = {
    ...scope,
    changes: undefined,
    column: (name: string) => (name === '$value' ? ownValue : scope.column(name)),
  };
  const judgements = compileConditions(rules, (e) => compileExpression(e, ownScope));
  const print = canonicalOf(column, { clock, lossy: plan.lossy !== undefined });
  const canonical: Canonical =
    convert === undefined
      ? print
      : (text, trace) => {
          const converted = convert(text, trace);
          return converted === null ? null : print(converted, trace);
        };
  const { nullable } = column;
  const { to } = plan;
  const refused = (cell: Cell, value: string | null, verdicts: Verdicts): null => {
    const { rule, ...text } = cell.fault ?? { rule: 'value.null', ...msg('row.null') };
    // A wrong encoding can reject every row of a table, and the parameters would repeat each hex dump.
    const reason = rule === 'encoding' ? { message: text.message } : text;
    verdicts.rejections.push({ rule, column: to, ...shown(value), ...reason });
    cell.reset();
    return null;
  };
  return (row, cell, verdicts) => {
    let value = evaluate(row, cell);
    if (fixes !== undefined && cell.fault === undefined) value = fixes(value, cell);
    if (judgements.length > 0 && cell.fault === undefined) {
      cell.value = value;
      validate(judgements, to, row, cell, verdicts);
    }
    const isReady = printed && cell.fixed.length === 0;
    const text = value === null || cell.fault !== undefined ? null : isReady ? value : canonical(value, cell);
    if (text === null && (cell.fault !== undefined || !nullable)) return refused(cell, value, verdicts);
    if (cell.fixed.length > 0 || cell.lost || cell.ambiguous) {
      note(to, cell, verdicts);
      cell.reset();
    }
    return text;
  };
};
